/** The layouts of the group info and of pictures. Their records can't be erased, so a picture's holds only the digest of a file. */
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
  variants,
  where,
} from './combinators.ts';
import { messageId, personKey } from './fields.ts';

/** Null removes the picture. `digest` is hex: see `files/chunks.ts`. */
export const picture = orNull(
  last(struct({ size: range(u32, 1, PICTURE_BYTES_MAX), digest: key })),
);

export const infoChange = variants('verb', {
  /** `author` wrote the pinned message. A peer that keeps no conversation view needs it to recognise the deletion that ends the pin. */
  pin: struct({ message: messageId, author: personKey }),
  unpin: struct({ message: messageId }),
  /** An empty text removes the description. */
  describe: struct({ text: where(text('rest'), (said) => descriptionProblem(said) === null) }),
  picture: struct({ picture }),
  /** Restricts changes to admins, or lifts that restriction. */
  restrict: struct({ isOn: flag }),
});
