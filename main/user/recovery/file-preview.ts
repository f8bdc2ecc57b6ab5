/** Decrypts a recovery file for a preview: reports which groups it restores, or why it can't be decrypted. */
import { t } from '../../../shared/i18n/texts.ts';
import type { RecoveryPreview } from '../../../shared/ipc/recovery.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import {
  leadsToInternet,
  openRecoveryFile,
  readRecoveryFile,
  type RecoveryContent,
  type RecoveryProblem,
} from './recovery-file.ts';

function problemText(problem: RecoveryProblem): string {
  const { problems } = t.recovery;
  if (problem.kind === 'word-count') return problems['word-count'](problem.count);
  if (problem.kind === 'unknown-word') return problems['unknown-word'](problem.word);
  return problems[problem.kind];
}

export async function unlockRecoveryFile(
  file: Uint8Array,
  words: string,
): Promise<Result<RecoveryContent, PeerError>> {
  const content = await openRecoveryFile(file, words);
  return content.ok ? content : notReady(problemText(content.error));
}

/** With `words` null, only checks that the file is a complete recovery file, and returns no preview. */
export async function previewRecoveryFile(
  file: Uint8Array,
  words: string | null,
): Promise<Result<RecoveryPreview | null, PeerError>> {
  if (words === null) {
    const read = readRecoveryFile(file);
    return read.ok ? ok(null) : notReady(problemText(read.error));
  }
  const content = await unlockRecoveryFile(file, words);
  if (!content.ok) return content;
  const { groups, madeAt } = content.value;
  const usesInternet = groups.some(leadsToInternet);
  return ok({ madeAt, opens: groups.map(({ title }) => title), usesInternet });
}
