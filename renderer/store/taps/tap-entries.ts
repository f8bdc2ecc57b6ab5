/** The stored form of the journal of taps: a JSON array of entries, or an empty text. */
import { namesWith } from '../../../shared/ipc/requests.ts';
import { base64Of, bytesOfBase64 } from '../../../shared/util/base64.ts';
import * as v from 'valibot';

const callSchema = v.object({
  name: v.picklist(namesWith('journalled', 'draft')),
  args: v.looseObject({ group: v.optional(v.string()) }),
});
const entrySchema = v.object({
  ...callSchema.entries,
  ifRefused: v.optional(callSchema),
  /** For a text: the batch of files that it waits for. */
  after: v.optional(v.number()),
  /** It is sent once its group's earlier entries with this mark are answered. */
  isInSeries: v.optional(v.boolean()),
});

export type Entry = v.InferOutput<typeof entrySchema>;

export function textOf(entries: readonly Entry[]): string {
  return entries.length === 0 ? '' : JSON.stringify(entries, replaceBytes);
}

/** Skips each entry that is malformed, or names a request that is not journalled. The host validates the arguments of the others. */
export function entriesIn(text: string): readonly Entry[] {
  const stored = v.safeParse(
    v.pipe(v.string(), v.parseJson({ reviver: reviveBytes }), v.array(v.unknown())),
    text,
  );
  return (stored.success ? stored.output : []).flatMap((unchecked) => {
    const entry = v.safeParse(entrySchema, unchecked);
    return entry.success ? [entry.output] : [];
  });
}

function replaceBytes(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? { $base64: base64Of(value) } : value;
}

const bytesSchema = v.object({ $base64: v.pipe(v.string(), v.base64()) });

function reviveBytes(_key: string, value: unknown): unknown {
  return v.is(bytesSchema, value) ? bytesOfBase64(value.$base64) : value;
}
