/**
 * The screen of a group that has not admitted the user yet. It resembles the conversation that will replace it, says
 * which member must come online, and already accepts messages.
 */
import { Bell, Clock, DoorClosed, Info, Laptop, LoaderCircle, type LucideIcon } from 'lucide-react';
import { type ReactNode, use, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import {
  isForOtherNetwork,
  isStuck,
  type JoiningPhase,
  leadsToWrongHost,
  needsInvitation,
} from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { groupTitle, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatSince } from '../../text/dates.ts';
import { addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { useToday } from '../conversation/conversation-hooks.ts';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { GroupsButton } from '../groups/groups-button.tsx';
import { StartAtLoginToggle, useStayingOnline } from '../settings/staying-online.tsx';
import { HostHint } from '../shell/chat-window.tsx';
import type { Sidebars } from '../shell/use-sidebars.ts';
import { EarlyComposer, EarlyMessages, selectEarlyMessages } from './early-messages.tsx';
import { InvitePreviewList } from './invite-preview-list.tsx';
import { InvitedPeople } from './invited-people.tsx';
import { ShareTextButton } from './share-text-button.tsx';
import './joining-window.css';

export function JoiningWindow(props: { readonly phase: JoiningPhase; readonly sides: Sidebars }) {
  const { phase, sides } = props;
  const title = useChat(groupTitle);
  const group = useChat(({ app }) => selectedGroup(app));
  const isTouch = useIsTouch();
  const hostNote = use(HostHint);
  const isByMail = phase.mail !== undefined && phase.mail !== 'refused';
  return (
    <div className="window">
      <div className="window-centre">
        <header className="header">
          <GroupsButton side={sides.groups} />
          <div className="header-group">
            {isTouch && group !== undefined && <GroupAvatar group={group} size="large" />}
            <h1 className="header-title">
              <bdi>{title}</bdi>
            </h1>
            <p className="header-words joining-state">{stateOf(phase)}</p>
          </div>
          {!lacksOnlyMember(phase) && <CancelButton className="quiet-button joining-cancel" />}
          {isByMail && <MailDetails phase={phase} />}
        </header>
        <main className="window-main">
          <div className="joining">
            <div className="joining-column">
              {isByMail ? <GroupIntro phase={phase} /> : <Explanation phase={phase} />}
              {phase.preview && phase.mail !== 'refused' && (
                <InvitePreviewList preview={phase.preview} />
              )}
              <EarlyMessages />
              {isByMail && <NextStep phase={phase} />}
            </div>
          </div>
          {isByMail && phase.mail !== 'checking' && hostNote}
          <EarlyComposer phase={phase} />
        </main>
      </div>
    </div>
  );
}

/** Fills the top of the empty conversation with what the invite says about the group. */
function GroupIntro({ phase }: { readonly phase: JoiningPhase }) {
  const group = useChat(({ app }) => selectedGroup(app));
  const by = inviterIn(phase);
  if (group === undefined || by === '') return null;
  return (
    <div className="joining-intro">
      <GroupAvatar group={group} size="huge" />
      <p>{t.invitation.invites(by)}</p>
      <InvitedPeople people={phase.invited?.people} />
    </div>
  );
}

function stateOf(phase: JoiningPhase): string {
  // The user may have opened a push notification that already announced the admission.
  if (phase.mail === 'checking') return t.joining.title;
  return needsInvitation(phase) ? t.joining.tooFar.inList : t.joining.inList;
}

function inviterIn({ invited }: JoiningPhase): string {
  return sanitizeLine(invited?.by ?? '');
}

function CancelButton({ className }: { readonly className: string }) {
  const { cancelJoin } = useActions();
  // Cancelling deletes queued messages, but not greetings (messages sent inside the join request), which come first in the list.
  const deletesAll = useChat((state) => selectEarlyMessages(state)?.[0]?.kind === 'queued');
  return (
    <button type="button" className={className} onClick={() => void cancelJoin()}>
      {deletesAll ? t.joining.cancelAndDelete : t.joining.cancel}
    </button>
  );
}

/**
 * Whether the join request goes through the mailbox, or the only obstacle is that no member is online. With a LAN or loopback
 * address, the address itself may be the cause.
 */
function lacksOnlyMember(phase: JoiningPhase): boolean {
  if (phase.mail !== undefined) return true;
  return (
    phase.notice !== null && !isStuck(phase) && addressScopeOf([phase.target]) === 'everywhere'
  );
}

/** Says what happens next to a join request that goes through the mailbox, and offers to remind the inviter. */
function NextStep({ phase }: { readonly phase: JoiningPhase }) {
  const { next, notified, posting, tell, toSend } = t.mailbox.joining;
  const group = useChat(groupTitle);
  const by = inviterIn(phase);
  const names = (phase.notified ?? []).map((name) => sanitizeLine(name) || t.common.somebody);
  return (
    <>
      <p className="joining-step" role="status">
        {phase.mail === 'posted' && names.length > 0 && <strong>{notified(names)} </strong>}
        {phase.mail === 'posted' ? next(names.length > 0 ? '' : by) : posting}
      </p>
      {phase.mail === 'posted' && names.length === 0 && (
        <div className="joining-buttons">
          <ShareTextButton recipientName={by} label={tell(by)} text={toSend(group)} />
        </div>
      )}
    </>
  );
}

/** The header's details button, with rarely needed information and actions for a join request that goes through the mailbox. */
function MailDetails({ phase }: { readonly phase: JoiningPhase }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <IconButton Icon={Info} label={t.common.details} onClick={() => setOpen(true)} />
      {isOpen && (
        <Dialog title={t.common.details} onClose={() => setOpen(false)}>
          <p>
            {t.mailbox.explained} {t.mailbox.joining.comeBack}
          </p>
          <Until until={phase.invited?.until ?? 0} />
          <div className="dialog-actions">
            <DiagnosticsButton />
            <CancelButton className="button" />
          </div>
        </Dialog>
      )}
    </>
  );
}

function Explanation({ phase }: { readonly phase: JoiningPhase }) {
  const { invited, isLocalProblem, notice, target } = phase;
  return (
    <div className="plain-card joining-card">
      <Advice phase={phase} />
      {/* Open from the start if the user has typed the address. */}
      {isLocalProblem !== true && (
        <details className="plain-card-small" open={invited === undefined}>
          <summary>{t.common.details}</summary>
          <p>{phase.mail === undefined ? (notice ?? target) : t.mailbox.explained}</p>
          <Until until={invited?.until ?? 0} />
          {lacksOnlyMember(phase) && (
            <div className="joining-buttons">
              <DiagnosticsButton />
              <CancelButton className="button" />
            </div>
          )}
        </details>
      )}
    </div>
  );
}

function Until({ until }: { readonly until: number }) {
  const today = useToday();
  return until !== 0 && <p>{t.joining.until(formatSince(until, today))}</p>;
}

function Advice({ phase }: { readonly phase: JoiningPhase }) {
  if (phase.isForbidden === true) {
    return (
      <Head sign={<DoorClosed size={24} />} title={t.browser.forbiddenTitle}>
        {t.browser.forbidden}
      </Head>
    );
  }
  if (phase.mail === 'refused')
    return <NeedsNewInvite by={inviterIn(phase)} {...t.mailbox.joining.ended} />;
  if (phase.notice === null) {
    return (
      <Head sign={<LoaderCircle className="spinner" size={24} />} title={t.joining.title}>
        {t.joining.body}
      </Head>
    );
  }
  if (isForOtherNetwork(phase))
    return (
      <NeedsNewInvite by={inviterIn(phase)} {...t.joining.tooFar} ask={t.joining.tooFar.copy} />
    );
  return lacksOnlyMember(phase) ? <AlmostIn phase={phase} /> : <NoAnswer phase={phase} />;
}

function Head(props: {
  readonly sign: ReactNode;
  readonly isGood?: boolean;
  readonly title: string;
  readonly children: string;
}) {
  return (
    <>
      <span className="joining-sign" data-good={props.isGood} aria-hidden>
        {props.sign}
      </span>
      <div className="plain-card-words" role="status">
        <h2>{props.title}</h2>
        <p>{props.children}</p>
      </div>
    </>
  );
}

/** Explains what happens next, once the user has nothing more to do. */
function AlmostIn({ phase }: { readonly phase: JoiningPhase }) {
  const by = inviterIn(phase);
  return (
    <>
      <Head sign={<Clock size={24} />} isGood title={t.joining.almostIn}>
        {t.joining.byItself(by)}
      </Head>
      <ul className="joining-next">
        <Next Icon={Laptop} title={t.joining.waitsFor(by)}>
          <p>{t.joining.whyWait}</p>
          <Reminder phase={phase} />
        </Next>
        <Meanwhile />
      </ul>
    </>
  );
}

/** Shown when the cause may be something other than offline members. */
function NoAnswer({ phase }: { readonly phase: JoiningPhase }) {
  return (
    <>
      <Head sign={<DoorClosed size={24} />} title={t.joining.noAnswer}>
        {adviceFor(phase)}
      </Head>
      <div className="joining-buttons">
        {!isStuck(phase) && <Reminder phase={phase} />}
        <DiagnosticsButton />
      </div>
      {/* Waiting does not help if the address is wrong. */}
      {(!isStuck(phase) || phase.isLocalProblem === true) && (
        <ul className="joining-next">
          <Meanwhile />
        </ul>
      )}
    </>
  );
}

/** Says why the invite cannot work, and offers a text that asks the inviter for another. */
function NeedsNewInvite(props: typeof t.mailbox.joining.ended & { readonly by: string }) {
  const { ask, by, title, toSend, body } = props;
  return (
    <>
      <Head sign={<DoorClosed size={24} />} title={title}>
        {body(by)}
      </Head>
      <ShareTextButton recipientName={by} label={ask} text={toSend} />
    </>
  );
}

function Next(props: {
  readonly Icon: LucideIcon;
  readonly title: string;
  readonly children: ReactNode;
}) {
  const { Icon } = props;
  return (
    <li>
      <Icon size={20} aria-hidden />
      <div>
        <h3>{props.title}</h3>
        {props.children}
      </div>
    </li>
  );
}

function DiagnosticsButton() {
  const { openDialog } = useActions();
  const { listens } = useCapabilities();
  if (!listens) return null;
  return <Button onClick={() => openDialog({ kind: 'diagnostics' })}>{t.diagnostics.title}</Button>;
}

/** Says whether joining continues after the window closes, and offers to start the app at login. */
function Meanwhile() {
  const { goesOnClosed } = useStayingOnline();
  const { runsInBackground } = useCapabilities();
  const onDesktop = goesOnClosed ? t.joining.mayClose : t.joining.mayMinimise;
  const { title, body } = runsInBackground ? onDesktop : t.browser.keepOpen;
  return (
    <Next Icon={Bell} title={title}>
      <p>{body}</p>
      <StartAtLoginToggle label={t.joining.afterRestart} hint={t.joining.elseByHand} />
    </Next>
  );
}

/** Advice on how to get admitted. */
function adviceFor(phase: JoiningPhase): string {
  const { joinFailure, isLocalProblem, notice, target } = phase;
  if (isLocalProblem === true) return notice ?? '';
  if (leadsToWrongHost(joinFailure)) return t.joining.leads.astray;
  if (joinFailure === 'no-peer' || joinFailure === 'joining') return t.joining.leads[joinFailure];
  const reach = addressScopeOf([target]) === 'computer' ? 'computer' : 'network';
  return t.joining.needed[reach](inviterIn(phase));
}

/** Offers a reminder that asks a member to come online. */
function Reminder({ phase }: { readonly phase: JoiningPhase }) {
  const by = inviterIn(phase);
  const isNear = addressScopeOf([phase.target]) === 'network' && phase.invited !== undefined;
  const text = t.joining.toSend(sanitizeLine(phase.invited?.to ?? ''), isNear);
  return <ShareTextButton recipientName={by} label={t.joining.copyNote(by)} text={text} />;
}
