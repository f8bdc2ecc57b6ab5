/** The mailbox's settings: its relays, the admins' choices for the group, and each member's own opt-out. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { describeRelay, relayName } from '../../../shared/mailbox/relay-text.ts';
import type { RelayStatus } from '../../../shared/mailbox/status.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { MailboxStanding } from './mailbox-section.tsx';
import { Probing } from './relay-probes.tsx';
import {
  adminNames,
  isMailboxAvailable,
  mayChooseRelays,
  useMailboxCommand,
} from './use-mailbox.ts';
import './mailbox.css';

export function MailboxDialog({ onClose }: { readonly onClose: () => void }) {
  const status = useChat((state) => state.status);
  const isAvailable = useChat(isMailboxAvailable);
  if (status === null) return null;
  const { mailbox } = status;
  return (
    <Dialog title={t.mailbox.title} onClose={onClose}>
      <div className="mailbox-standing" role="status">
        <MailboxStanding status={status} />
        {mailbox !== undefined && mailbox.unposted > 0 && (
          <p>{t.mailbox.unposted(mailbox.unposted)}</p>
        )}
      </div>
      <div className="field-hint mailbox-standing">
        <p>{t.mailbox.explained}</p>
        <p>{t.mailbox.serversSee}</p>
        <p>{t.mailbox.noPromise}</p>
      </div>
      {mailbox?.state === 'on' && <RelayList relays={mailbox.relays} />}
      {!isAvailable && <p>{t.mailbox.unavailable}</p>}
      {mayChooseRelays(status) && canSendToGroup(status) ? (
        <AdminChoices status={status} isAvailable={isAvailable} />
      ) : (
        <p className="field-hint">{t.mailbox.onlyAdmins(adminNames(status))}</p>
      )}
      {mailbox !== undefined && isAvailable && <OptOut isOut={mailbox.state === 'opted-out'} />}
    </Dialog>
  );
}

function RelayList({ relays }: { readonly relays: readonly RelayStatus[] }) {
  return (
    <ul className="mailbox-relays" aria-label={t.mailbox.servers}>
      {relays.map(({ detail, isReplaced, state, url }) => (
        <li key={url} data-state={isReplaced ? 'replaced' : state}>
          <span className="mono">{relayName(url)}</span>{' '}
          <span>{isReplaced ? t.mailbox.replaced : describeRelay(state, detail)}</span>
        </li>
      ))}
    </ul>
  );
}

function AdminChoices(props: { readonly status: PeerStatus; readonly isAvailable: boolean }) {
  const { mailbox } = props.status;
  const { chooseRelays, switchMailboxOff } = useActions();
  const { isBusy, problem, run, switchOn } = useMailboxCommand();
  const [own, setOwn] = useState('');
  // Choosing relays probes them, which an app that has opted out must not do.
  const mayProbe = props.isAvailable && mailbox?.state !== 'opted-out';
  return (
    <>
      <div className="mailbox-buttons">
        {mayProbe && (
          <button type="button" className="button" aria-disabled={isBusy} onClick={switchOn}>
            {mailbox === undefined ? t.mailbox.switchOn : t.mailbox.chooseAgain}
          </button>
        )}
        {mailbox !== undefined && (
          <button
            type="button"
            className="button"
            aria-disabled={isBusy}
            onClick={() => void run(() => switchMailboxOff())}
          >
            {t.mailbox.switchOff}
          </button>
        )}
      </div>
      {mayProbe && (
        <details className="mailbox-own">
          <summary>{t.mailbox.own.title}</summary>
          <form
            onSubmit={(event) => {
              event.preventDefault();
              void run(() => chooseRelays({ own }));
            }}
          >
            <Field
              mono
              label={t.mailbox.own.field}
              hint={t.mailbox.own.hint}
              value={own}
              onChange={setOwn}
            />
            <button
              type="submit"
              className="button"
              disabled={own.trim() === ''}
              aria-disabled={isBusy}
            >
              {t.mailbox.own.use}
            </button>
          </form>
        </details>
      )}
      {isBusy && <Probing />}
      {problem !== '' && <p role="alert">{problem}</p>}
    </>
  );
}

function OptOut({ isOut }: { readonly isOut: boolean }) {
  const { stayOutOfMailbox } = useActions();
  const { problem, run } = useMailboxCommand();
  return (
    <>
      <ToggleField
        words={t.mailbox.stayOut}
        hint={t.mailbox.stayOutHint}
        checked={isOut}
        onChange={(checked) => void run(() => stayOutOfMailbox({ isOut: checked }))}
      />
      {problem !== '' && <p role="alert">{problem}</p>}
    </>
  );
}
