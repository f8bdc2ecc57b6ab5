/** The mailbox's part of the connection diagnostics: which relays store and return a test event. */
import { Check, CircleAlert } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { describeProbe } from '../../../shared/mailbox/relay-text.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import './mailbox.css';

/** Probes once per mount. Shows nothing in a group that does not use the mailbox. */
export function RelayProbes() {
  const { probeRelays } = useActions();
  const isUsed = useChat(({ status }) => status?.mailbox?.state === 'on');
  const probes = useAsyncValue(probeRelays);
  if (probes === null) return isUsed && <ProgressLine words={t.mailbox.probing} />;
  if (probes.length === 0) return null;
  const workingCount = probes.filter(({ result }) => result === 'keeps').length;
  return (
    <div className="mailbox-probes" role="status">
      <p>{t.mailbox.probed(workingCount, probes.length)}</p>
      <ul className="diagnostics">
        {probes.map((probe) => (
          <li key={probe.url} className="diagnostics-finding">
            {probe.result === 'keeps' ? (
              <Check className="diagnostics-fine" size={18} aria-hidden />
            ) : (
              <CircleAlert className="diagnostics-trouble" size={18} aria-hidden />
            )}
            {describeProbe(probe)}
          </li>
        ))}
      </ul>
    </div>
  );
}
