/** The layouts of the group info and of pictures. Their control records can't be erased, so a picture's holds only the digest of a file. */
import { PICTURE_BYTES_MAX } from '../group-info-limits.ts';
import { descriptionProblem } from '../group-info.ts';
import {
  flag,
  key,
  last,
  orNull,
  range,
  struct,
  text,
  u32,
  u53,
  variants,
  where,
} from './combinators.ts';
import { messageId, personKey } from './fields.ts';

/** Null removes the picture. `digest` is hex: see `files/chunks.ts`. */
export const picture = orNull(
  last(struct({ size: range(u32, 1, PICTURE_BYTES_MAX), digest: key })),
);

const descriptionText = where(text('rest'), (said) => descriptionProblem(said) === null);

/**
 * A description takes two records. This one has the text, and can be erased. The group info record that follows *adopts* it, and
 * can't be erased, so every peer finds the same record in force. If that record's text is erased, the group has no description.
 */
export const description = struct({
  /** Tells programs that the adopting record has the admin-only type. It grants nothing. */
  asAdmin: flag,
  text: where(descriptionText, (said) => said !== ''),
});

export const infoChange = variants('verb', {
  /** `author` wrote the pinned message. A peer that keeps no conversation view needs it to recognise the deletion that ends the pin. `expiresAt` is the message's. */
  pin: struct({ message: messageId, author: personKey, expiresAt: last(u53) }),
  unpin: struct({ message: messageId }),
  /** An empty text removes the description. Only stored logs have another text here, where it can't be erased. */
  describe: struct({ text: descriptionText }),
  picture: struct({ picture }),
  /** Restricts changes to admins, or lifts that restriction. */
  restrict: struct({ isOn: flag }),
  /** Puts the author's {@link description} in force. */
  adopt: struct({ description: messageId }),
});
