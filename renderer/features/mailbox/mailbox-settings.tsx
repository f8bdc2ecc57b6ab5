/** The mailbox's settings: its relays and file servers, and the admins' choices for the group. */
import { useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { describeRelay, relayName } from '../../../shared/mailbox/relay-text.ts';
import type { MailboxStatus } from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { adminNames } from '../../store/alone.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { ClubServerChoices } from './club-server-choices.tsx';
import { MailboxSummary } from './mailbox-summary.tsx';
import {
  explainMailbox,
  explainWhatServersSee,
  isOnClubServer,
  mayChooseServers,
} from './use-mailbox.ts';
import { isMailboxAvailable } from '../../store/reach.ts';
import './mailbox.css';

export function MailboxSettings({ status }: { readonly status: PeerStatus }) {
  const { chooseRelays, switchMailboxOff } = useActions();
  const isAvailable = useChat(isMailboxAvailable);
  const explained = useChat(explainMailbox);
  const seen = useChat(explainWhatServersSee);
  const reachesOthers = useCapabilities().relays === 'any';
  const { mailbox } = status;
  // A club's page reaches its server and nothing else, so every choice would cut it off.
  const isBound = useCapabilities().relays === 'club' && mailbox?.state === 'on';
  const mayChoose = mayChooseServers(status) && canSendToGroup(status);
  // Choosing relays probes them, which an app that has opted out must not do.
  const mayProbe = isAvailable && mailbox?.state !== 'opted-out';
  return (
    <>
      <div className="mailbox-standing" role="status">
        <h3 className="section-title">{t.mailbox.title}</h3>
        <MailboxSummary status={status} />
        {mailbox !== undefined && mailbox.unposted > 0 && (
          <p>{t.mailbox.unposted(mailbox.unposted)}</p>
        )}
      </div>
      <div className="field-hint mailbox-standing">
        <p>{explained}</p>
        <p>{seen}</p>
        <p>{t.mailbox.noPromise}</p>
      </div>
      {mailbox?.state === 'on' && (
        <ul className="mailbox-relays" aria-label={t.mailbox.servers}>
          {mailbox.relays.map(({ detail, isReplaced, state, url }) => (
            <li key={url} data-state={isReplaced ? 'replaced' : state}>
              <span className="mono">{relayName(url)}</span>{' '}
              <span>{isReplaced ? t.mailbox.replaced : describeRelay(state, detail)}</span>
            </li>
          ))}
        </ul>
      )}
      {!isAvailable && <p>{t.mailbox.unavailable}</p>}
      {isBound ? null : mayChoose ? (
        <ServerChoices
          texts={t.mailbox}
          isOn={mailbox !== undefined}
          offersDefaults={mayProbe && !(reachesOthers && isOnClubServer({ status }))}
          offersOwn={mayProbe && reachesOthers}
          choose={chooseRelays}
          switchOff={switchMailboxOff}
        />
      ) : (
        <p className="field-hint">{t.mailbox.onlyAdmins(adminNames(status))}</p>
      )}
      {mayChoose && mayProbe && <ClubServerChoices />}
      {mailbox?.state === 'opted-out' &&
        isAvailable &&
        !status.staysOut &&
        !status.awaitsConsent && <EndOptOut />}
      {mailbox?.state === 'on' && <FileServers mailbox={mailbox} mayChoose={mayChoose} />}
    </>
  );
}

function FileServers(props: { readonly mailbox: MailboxStatus; readonly mayChoose: boolean }) {
  const { fileServers = [] } = props.mailbox;
  const { chooseFileServers, switchFileServersOff } = useActions();
  const { hasFileServers, relays } = useCapabilities();
  const isClub = useChat(isOnClubServer);
  const title = useId();
  const isOn = fileServers.length > 0;
  return (
    <section className="mailbox-standing" aria-labelledby={title}>
      <h3 className="section-title" id={title}>
        {t.mailbox.files.title}
      </h3>
      <p>{isOn ? t.mailbox.files.on : t.mailbox.files.off}</p>
      {isOn && (
        <ul className="mailbox-relays">
          {fileServers.map((url) => (
            <li key={url} className="mono">
              {url.replace('https://', '')}
            </li>
          ))}
        </ul>
      )}
      {props.mayChoose && hasFileServers && !isOn && !isClub && (
        <p className="field-hint">{t.mailbox.files.offer}</p>
      )}
      {props.mayChoose && (
        <ServerChoices
          texts={t.mailbox.files}
          isOn={isOn}
          offersDefaults={isClub ? !isOn : hasFileServers}
          offersOwn={relays === 'any'}
          choose={chooseFileServers}
          switchOff={switchFileServersOff}
        />
      )}
    </section>
  );
}

/** The controls that choose the group's relays or its file servers, or switch them off. */
function ServerChoices(props: {
  readonly texts: typeof t.mailbox | typeof t.mailbox.files;
  readonly isOn: boolean;
  /** The user may let the app pick among the default servers. */
  readonly offersDefaults: boolean;
  /** The user may enter addresses. */
  readonly offersOwn: boolean;
  readonly choose: ChatActions['chooseRelays' | 'chooseFileServers'];
  readonly switchOff: ChatActions['switchMailboxOff' | 'switchFileServersOff'];
}) {
  const { isOn, texts } = props;
  const { isBusy, problem, run } = useCommand();
  const choose = (customUrls: string | null): void => void run(() => props.choose({ customUrls }));
  return (
    <>
      <div className="mailbox-buttons">
        {props.offersDefaults && (
          <Button aria-disabled={isBusy} onClick={() => choose(null)}>
            {isOn ? texts.chooseAgain : texts.switchOn}
          </Button>
        )}
        {isOn && (
          <Button aria-disabled={isBusy} onClick={() => void run(props.switchOff)}>
            {texts.switchOff}
          </Button>
        )}
      </div>
      {props.offersOwn && <CustomServers texts={texts.own} isBusy={isBusy} onUse={choose} />}
      {isBusy && <ProgressLine words={t.mailbox.probing} />}
      {problem !== null && <p role="alert">{problem}</p>}
    </>
  );
}

function CustomServers(props: {
  readonly texts: typeof t.mailbox.files.own;
  readonly isBusy: boolean;
  readonly onUse: (addresses: string) => void;
}) {
  const { isBusy, onUse, texts } = props;
  const [own, setOwn] = useState('');
  return (
    <details className="mailbox-own">
      <summary>{texts.title}</summary>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          onUse(own);
        }}
      >
        <Field mono label={texts.field} hint={texts.hint} value={own} onChange={setOwn} />
        <Button type="submit" disabled={own.trim() === ''} aria-disabled={isBusy}>
          {t.mailbox.own.use}
        </Button>
      </form>
    </details>
  );
}

/** For a device that is out of the mailbox but in the DHT. *Stay out* is the way out of both. */
function EndOptOut() {
  const { setMailboxOptOut } = useActions();
  const { problem, run } = useCommand();
  return (
    <div className="mailbox-buttons">
      <Button onClick={() => void run(() => setMailboxOptOut({ isOptedOut: false }))}>
        {t.mailbox.endOptOut}
      </Button>
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
