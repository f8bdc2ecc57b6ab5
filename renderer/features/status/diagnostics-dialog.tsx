/** Connection diagnostics: tests inbound and outbound connectivity, and suggests remedies. */
import { Check, CircleAlert, Copy, Info, LoaderCircle } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { findingDetails, describeFinding } from '../../../shared/diagnostics/finding-text.ts';
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { RelayProbes } from '../mailbox/relay-probes.tsx';
import './diagnostics-dialog.css';

export function DiagnosticsDialog({ onClose }: { readonly onClose: () => void }) {
  const { runDiagnostics } = useActions();
  /** Null while the test runs. */
  const [findings, setFindings] = useState<readonly Finding[] | null>(null);
  /** Counts the clicks on “Test again”. */
  const [round, setRound] = useState(0);
  const test = useCallback(async () => {
    setFindings(null);
    setFindings(await runDiagnostics());
  }, [runDiagnostics]);
  useEffect(() => void test(), [test]);
  return (
    <Dialog title={t.diagnostics.title} onClose={onClose}>
      <div role="status">
        {findings === null ? (
          <p className="diagnostics-finding">
            <LoaderCircle className="spinner" size={18} aria-hidden />
            {t.diagnostics.testing}
          </p>
        ) : (
          <ul className="diagnostics">
            {findings.map((finding) => (
              <li key={JSON.stringify(finding)} className="diagnostics-finding">
                <Mark finding={finding} />
                <div>
                  {describeFinding(finding, t)}
                  <Details words={findingDetails(finding, t)} />
                  <FindingRemedy finding={finding} onDone={() => void test()} />
                </div>
              </li>
            ))}
          </ul>
        )}
      </div>
      <RelayProbes key={round} />
      <div className="dialog-actions">
        <Button
          disabled={findings === null}
          onClick={() => {
            setRound(round + 1);
            void test();
          }}
        >
          {t.diagnostics.again}
        </Button>
        <Button look="primary" onClick={onClose}>
          {t.common.close}
        </Button>
      </div>
    </Dialog>
  );
}

function Mark({ finding: { kind } }: { readonly finding: Finding }) {
  if (kind === 'all-linked' || kind === 'called') {
    return <Check className="diagnostics-fine" size={18} aria-hidden />;
  }
  // Inconclusive: neither a failure nor a success.
  if (kind === 'alone' || kind === 'nobody-to-call') return <Info size={18} aria-hidden />;
  return <CircleAlert className="diagnostics-trouble" size={18} aria-hidden />;
}

function Details({ words }: { readonly words: string }) {
  if (words === '') return null;
  return (
    <details className="diagnostics-details">
      <summary>{t.common.details}</summary>
      <p className="field-hint">{words}</p>
    </details>
  );
}

/** The button or shell command that fixes a finding, if any. */
function FindingRemedy({
  finding,
  onDone,
}: {
  readonly finding: Finding;
  readonly onDone: () => void;
}) {
  const { listenOnAllInterfaces, openDialog } = useActions();
  const isOpen = useChat(({ phase }) => phase.kind === 'open');
  switch (finding.kind) {
    case 'only-here':
      return (
        <Remedy label={t.invite.letIn} apply={() => listenOnAllInterfaces()} onDone={onDone} />
      );
    case 'elsewhere-off':
      return (
        isOpen && <Button onClick={() => openDialog({ kind: 'reach' })}>{t.reach.menu}</Button>
      );
    case 'not-called':
    case 'nobody-to-call':
      return finding.command === null ? null : <Command text={finding.command} />;
    default:
      return null;
  }
}

/** A button that applies a fix and reruns the test. */
function Remedy(props: {
  readonly label: string;
  readonly apply: () => ReturnType<ReturnType<typeof useActions>['listenOnAllInterfaces']>;
  readonly onDone: () => void;
}) {
  const { isBusy, problem, run } = useCommand();
  return (
    <>
      <Button disabled={isBusy} onClick={() => void run(props.apply, props.onDone)}>
        {props.label}
      </Button>
      {problem !== null && <p role="alert">{problem}</p>}
    </>
  );
}

function Command({ text }: { readonly text: string }) {
  const { copyText } = useActions();
  return (
    <>
      <p className="field-hint">{t.diagnostics.letIn}</p>
      <div className="diagnostics-command">
        <code>{text}</code>
        <Button onClick={() => void copyText({ text })}>
          <Copy size={16} aria-hidden />
          {t.common.copy}
        </Button>
      </div>
      <p className="field-hint">{t.diagnostics.noAdministrator}</p>
    </>
  );
}
