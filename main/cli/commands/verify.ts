/** `verify FILE`: checks the hash chain and signatures of an exported conversation, without a peer. */
import { createReadStream } from 'node:fs';
import { isZip } from '../../../shared/archive/zip-entries.ts';
import { type Verdict, verifyStream } from '../../export/verify-stream.ts';
import type { SubcommandResult } from './subcommand.ts';

/** At most this many sequence numbers are listed; the rest are counted. */
const NAMED_MAX = 10;

const USE_JSON = 'Export the conversation as JSON, and verify that file.';

const ZIP_FAULTS = {
  page: `The files in this ZIP export match their checksums, but a ZIP export has no signatures. ${USE_JSON}`,
  none: 'This ZIP file has no conversation that Lockstep has exported as JSON.',
  several: 'This ZIP file has several conversations. Unpack it, and verify each of them.',
  encrypted: 'This ZIP file has a password. Unpack it, and verify the JSON file.',
  unsupported:
    'This ZIP file is packed with an unknown method. Unpack it, and verify the JSON file.',
  damaged: 'This ZIP file is damaged or incomplete.',
} as const;

/** Returns the output and exit code: 0 if the export is valid, 1 if not, 2 if there is nothing to check. */
export async function verifyFile(path: string | undefined): Promise<SubcommandResult> {
  if (path === undefined) return { code: 2, output: 'verify needs the FILE that was exported.' };
  try {
    const outcome = await verifyStream(createReadStream(path));
    if (!('head' in outcome)) return describe(outcome);
    if (!isZip(outcome.head)) return { code: 1, output: describeOther(outcome.head) };
    const found = await (await import('../../export/verify-zip.ts')).verifyZip(path);
    if (!found.ok) return { code: 1, output: ZIP_FAULTS[found.error] };
    const { code, output } = describe(found.value.verdict);
    const name = found.value.name.replaceAll(/\p{C}/gu, '\ufffd');
    return { code, output: `${name} in this ZIP file:\n${output}` };
  } catch (error) {
    return { code: 2, output: `${path} cannot be read: ${(error as Error).message}` };
  }
}

/** Says what a file is that begins like no JSON export. */
function describeOther(head: Uint8Array): string {
  const start = Buffer.from(head).toString('latin1');
  if (start === '') return 'The file is empty.';
  if (/^(?:\xff\xfe|\xfe\xff)/.test(start))
    return 'The file is saved as UTF-16. An export is UTF-8, so save it as that.';
  return /^\s*<(?:!doctype html|html)/i.test(start)
    ? `This is a web page, which has no signatures. ${USE_JSON}`
    : 'This is no conversation that Lockstep has exported as JSON.';
}

function describe(verdict: Verdict): SubcommandResult {
  if (!verdict.ok) return { code: 1, output: verdict.error };
  const { hash, messages, premature, seq, unsigned } = verdict.value;
  if (seq === 0) return { code: 0, output: 'The file has no entries.' };
  const signed =
    unsigned.length === 0
      ? `All ${messages} messages are signed by their authors.`
      : `${unsigned.length} of ${messages} messages are not signed by their authors: ${listOf(unsigned)}.`;
  const early = premature && [
    `Erased before their time to disappear, by this computer's clock: ${listOf(premature)}. Their content was left out, or a clock is wrong.`,
  ];
  const output = [
    `The chain holds from #1 to #${seq}: nothing was changed, left out or put in.`,
    signed,
    ...(early ?? []),
    `Fingerprint at #${seq}: ${hash}`,
    'Members who have the same one at that number have the same history.',
  ].join('\n');
  return { code: unsigned.length === 0 ? 0 : 1, output };
}

function listOf(seqs: readonly number[]): string {
  const named = seqs.slice(0, NAMED_MAX).map((number) => `#${number}`);
  const more = seqs.length > NAMED_MAX ? ` and ${seqs.length - NAMED_MAX} more` : '';
  return named.join(', ') + more;
}
