/** The dialog of a running export: its progress, and the question about the files that it lacks. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard, GroupRef } from '../../../shared/ipc/contract.ts';
import type { ExportChoice, ExportProgress } from '../../../shared/ipc/export.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import './export-dialog.css';

const POLL_MS = 250;

/** The progress of the group's export; null if none is running. Polls while one is running or expected. */
export function useExportProgress(group: GroupRef, isExpected: boolean): ExportProgress | null {
  const { getExportProgress } = useActions();
  const [progress, setProgress] = useState<ExportProgress | null>(null);
  const isPolling = isExpected || progress !== null;
  useEffect(() => {
    const poll = (): void => void getExportProgress({ group }).then(setProgress);
    poll();
    const timer = isPolling ? setInterval(poll, POLL_MS) : undefined;
    return () => clearInterval(timer);
  }, [getExportProgress, group, isExpected, isPolling]);
  return progress;
}

/** `progress` is null before the first step, and while a browser hands the file over. */
export function ExportProgressDialog(props: {
  readonly group: GroupCard;
  readonly progress: ExportProgress | null;
}) {
  const { group, progress } = props;
  const { answerExport } = useActions();
  const [isStopping, setStopping] = useState(false);
  const choose = (choice: ExportChoice): void => void answerExport({ group: group.ref, choice });
  useCancelOnUnmount(group.ref, progress !== null && progress.step !== 'writing');
  const title = t.export.title(sanitizeLine(group.name));
  const status =
    progress?.step === 'asking' ? <MissingFiles {...progress} /> : <Step {...progress} />;
  if (isStopping) {
    const { stop } = t.backup;
    return (
      <ConfirmDialog
        title={stop.title}
        label={stop.yes}
        cancelLabel={stop.no}
        isDestructive
        onConfirm={() => choose('cancel')}
        onClose={() => setStopping(false)}
      >
        {status}
      </ConfirmDialog>
    );
  }
  return (
    <Dialog title={title} onClose={() => setStopping(true)}>
      {status}
      <div className="dialog-actions">
        {progress?.step === 'fetching' && (
          <Button onClick={() => choose('skip')}>{t.export.skip}</Button>
        )}
        <Button onClick={() => choose('cancel')}>{t.common.cancel}</Button>
        {progress?.step === 'asking' && progress.canRetry && (
          <Button onClick={() => choose('retry')}>{t.export.missing.retry}</Button>
        )}
        {progress?.step === 'asking' && (
          <Button look="primary" onClick={() => choose('save-anyway')}>
            {t.export.missing.saveAnyway}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

/** Another dialog may replace this one. An export that may still have a question cannot go on without it. */
function useCancelOnUnmount(group: GroupRef, needsDialog: boolean): void {
  const { answerExport } = useActions();
  const mustCancel = useRef(false);
  useEffect(() => {
    mustCancel.current = needsDialog;
  }, [needsDialog]);
  useEffect(
    () => () => {
      if (mustCancel.current) void answerExport({ group, choice: 'cancel' });
    },
    [answerExport, group],
  );
}

function Step({
  share = null,
  step,
}: Partial<Exclude<ExportProgress, { readonly step: 'asking' }>>) {
  const words = step === undefined ? t.export.steps.checking : t.export.steps[step];
  return (
    <>
      <p role="status">{words}</p>
      <progress className="export-progress" aria-label={words} value={share ?? undefined} />
    </>
  );
}

function MissingFiles(props: Extract<ExportProgress, { readonly step: 'asking' }>) {
  const { canRetry, count, missing } = props;
  const texts = t.export.missing;
  return (
    <>
      <p role="alert">
        <b>{texts.count(count)}</b> {canRetry ? texts.remedy : texts.notOpen}
      </p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <ul className="export-missing" tabIndex={0} aria-label={texts.count(count)}>
        {missing.map(({ hasReducedPicture, name, size }, index) => (
          <li key={index}>
            <bdi>{sanitizeLine(name)}</bdi>
            <span className="field-hint">
              {hasReducedPicture ? texts.reduced : t.files.size(size)}
            </span>
          </li>
        ))}
        {count > missing.length && <li>{texts.more(count - missing.length)}</li>}
      </ul>
    </>
  );
}
