/**
 * A description takes two records. A DESCRIPTION has the text, and can be erased. The group info record that follows *adopts* it, and
 * can't be erased, so every peer finds the same record in force. If that record's text is erased, the group has no description.
 *
 *     a description   as admin? 1 · text
 */
import { decodeWhole } from '../../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../../protocol/wire/utf8.ts';
import { descriptionProblem } from '../group-info.ts';

export interface Description {
  readonly text: string;
  /** Tells programs that the adopting record has the admin-only type. It grants nothing. */
  readonly asAdmin: boolean;
}

export function encodeDescription({ asAdmin, text }: Description): Uint8Array {
  const w = new ByteWriter();
  w.u8(Number(asAdmin));
  w.bytes(encodeUtf8(text));
  return w.take();
}

/** Null if malformed. */
export function decodeDescription(content: Uint8Array): Description | null {
  return decodeWhole(content, (r) => {
    const asAdmin = r.flag();
    const text = decodeUtf8(r.bytes(r.remaining)) ?? '';
    return text === '' || descriptionProblem(text) !== null ? null : { asAdmin, text };
  });
}
