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
import type { PasskeyState } from './recovery-file-store.ts';

function problemText(problem: RecoveryProblem): string {
  const { problems } = t.recovery;
  if (problem.kind === 'word-count') return problems['word-count'](problem.count);
  if (problem.kind === 'unknown-word') return problems['unknown-word'](problem.word);
  return problems[problem.kind];
}

/** Where a recovery file is, and what opens it. */
export type RecoverySource =
  | { readonly kind: 'words'; readonly file: Uint8Array; readonly words: string }
  | {
      readonly kind: 'passkey';
      readonly output: Uint8Array;
      readonly origin: string | undefined;
      readonly isBackupEligible?: boolean;
      readonly isBackedUp?: boolean | undefined;
      readonly isCrossPlatform?: boolean | undefined;
    };

export type UnlockedFile = RecoveryContent & { readonly passkey?: PasskeyState };

export async function unlockRecoveryFile(
  source: RecoverySource,
): Promise<Result<UnlockedFile, PeerError>> {
  if (source.kind === 'words') {
    const content = await openRecoveryFile(source.file, source.words);
    return content.ok ? content : notReady(problemText(content.error));
  }
  const { problems } = t.recovery.passkey;
  if (source.origin === undefined) return notReady(problems.noClub);
  const { openPasskeyFile } = await import('./passkey-file.ts');
  const content = await openPasskeyFile(source.output, source.origin);
  const { isBackedUp, isBackupEligible, isCrossPlatform = false } = source;
  if (content.ok)
    return ok({
      ...content.value,
      passkey: { ...content.value.passkey, isBackedUp, isBackupEligible },
    });
  // iOS 18.0 to 18.3 gives another PRF output through a QR code, and so another file's id.
  const mayBeWrongOutput = content.error === 'missing' && isCrossPlatform;
  return notReady(problems[mayBeWrongOutput ? 'missingByCode' : content.error]);
}

/** Checks that the file is a complete recovery file. */
export function checkRecoveryFile(file: Uint8Array): Result<null, PeerError> {
  const read = readRecoveryFile(file);
  return read.ok ? ok(null) : notReady(problemText(read.error));
}

export async function previewRecoveryFile(
  source: RecoverySource,
): Promise<Result<RecoveryPreview, PeerError>> {
  const content = await unlockRecoveryFile(source);
  if (!content.ok) return content;
  const { groups, madeAt } = content.value;
  const usesInternet = groups.some(leadsToInternet);
  return ok({ madeAt, opens: groups.map(({ title }) => title), usesInternet });
}
