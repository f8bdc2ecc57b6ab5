/**
 * The screen of a group that has not admitted the user yet. It resembles the conversation that will replace it, says
 * which member must come online, and already accepts messages.
 */
import { Bell, CircleAlert, Clock, DoorClosed, LoaderCircle } from 'lucide-react';
import { type ReactNode, use, useState } from 'react';
import { describeFinding, findingDetails } from '../../../shared/diagnostics/finding-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { hasDefaultPort } from '../../../shared/invites/join-text.ts';
import {
  isForOtherNetwork,
  isStuck,
  type JoiningPhase,
  leadsToWrongHost,
  needsInvitation,
} from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { groupTitle, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatSince } from '../../text/dates.ts';
import { addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { GroupsButton } from '../groups/groups-button.tsx';
import { ConsentQuestion } from '../reach/consent-question.tsx';
import { StartAtLoginToggle, useStayingOnline } from '../settings/staying-online.tsx';
import { BannerPlace } from '../../ui/banner.tsx';
import { HostHint } from '../shell/chat-window.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import { EarlyComposer, EarlyMessageList, selectEarlyMessages } from './early-messages.tsx';
import { RestoreOffer } from './restore-offer.tsx';
import { ShareTextButton } from './share-text-button.tsx';
import './joining-window.css';
import { useToday } from '../../hooks/use-today.ts';
import { RequestNumber } from '../invite/nearby.tsx';

export function JoiningWindow(props: { readonly phase: JoiningPhase; readonly sides: Sidebars }) {
  const { phase, sides } = props;
  const title = useChat(groupTitle);
  const group = useChat(({ app }) => selectedGroup(app));
  const isTouch = useIsTouch();
  const hostHint = use(HostHint);
  const isByMail = phase.mail !== undefined && !needsInvitation(phase);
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
            <p className="header-words joining-state">{describeState(phase)}</p>
          </div>
        </header>
        <main className="window-main">
          <div className="joining">
            <div className="joining-column">
              {isByMail ? (
                <GroupIntro phase={phase} />
              ) : (
                <div className="plain-card joining-card">
                  <Advice phase={phase} />
                  <Details phase={phase} />
                </div>
              )}
              <EarlyMessageList />
            </div>
          </div>
          <BannerPlace isCovered={sides.isCovering}>
            {isByMail && phase.mail !== 'checking' && hostHint}
            <ConsentQuestion />
          </BannerPlace>
          <EarlyComposer phase={phase} />
        </main>
      </div>
    </div>
  );
}

/** The top of the conversation: what the invite says about the group, and when the earlier messages come. */
function GroupIntro({ phase }: { readonly phase: JoiningPhase }) {
  const group = useChat(({ app }) => selectedGroup(app));
  return (
    <div className="joining-intro" data-posted={phase.mail === 'posted'}>
      {group !== undefined && <GroupAvatar group={group} size="huge" />}
      <NextStep phase={phase} />
      <Details phase={phase} />
    </div>
  );
}

function describeState(phase: JoiningPhase): string {
  if (phase.approval === 'declined') return t.joining.asking.declined.title;
  if (needsInvitation(phase)) return t.joining.needsInvitation;
  if (phase.approval === 'recorded') return '';
  if (phase.mail === undefined) return t.joining.waiting;
  // Say “fetching” until the relays have been read, because a welcome may already be stored on them.
  return phase.mail === 'posted' ? '' : t.mailbox.fetching;
}

/** A direct link, a code or an address leads to a request if only admins let people in. */
function describeAsking({ invited }: JoiningPhase): string {
  return invited?.asks === true ? t.joining.asking.next : t.joining.asking.admin;
}

function inviterIn({ invited }: JoiningPhase): string {
  return sanitizeLine(invited?.inviterName ?? '');
}

/**
 * Says what a join request in the mailbox waits for. On a later visit the relays are read first, since the wait may be over. A guest who lacks earlier messages
 * is offered a reminder for the inviter.
 */
function NextStep({ phase }: { readonly phase: JoiningPhase }) {
  const { next, notified, tell, toSend } = t.mailbox.joining;
  const group = useChat(groupTitle);
  const by = inviterIn(phase);
  const isPosted = phase.mail === 'posted';
  const [isFirstVisit] = useState(phase.mail === 'posting');
  const rung = (phase.notified ?? []).map(sanitizeLine);
  const names = rung.filter((name) => name !== '');
  const notifiesNobody = rung.length === 0 && phase.willNotify !== true;
  if (phase.invited?.asks === true || phase.approval === 'recorded')
    return (
      <p className="joining-step" role="status">
        {(isPosted || phase.approval === 'recorded') && <strong>{t.joining.asking.asked}</strong>}{' '}
        {describeAsking(phase)}
      </p>
    );
  if (phase.invited?.isByServer === true)
    return (
      <p className="joining-step" role="status">
        {t.club.admits}
      </p>
    );
  return (
    <>
      <p className="joining-step" role="status">
        {isPosted && rung.length > 0 && (
          <strong>{notified(names, rung.length - names.length)} </strong>
        )}
        {(isPosted || isFirstVisit) && next(by)}
      </p>
      {isPosted && notifiesNobody && (
        <div className="joining-buttons">
          <ShareTextButton recipientName={by} label={tell(by)} text={toSend(group)} />
        </div>
      )}
    </>
  );
}

/** Rarely needed information and actions. Open from the start if the user has typed the address, or the obstacle is on this device. */
function Details({ phase }: { readonly phase: JoiningPhase }) {
  const { invited, isLocalProblem = false, mail, joinLabel, server } = phase;
  const hint = server === undefined ? phase.hint : findingDetails(server, t);
  const { cancelJoin } = useActions();
  const today = useToday();
  // Cancelling deletes queued messages, but not greetings (messages sent inside the join request), which come first in the list.
  const deletesAll = useChat((state) => selectEarlyMessages(state)?.[0]?.kind === 'queued');
  const until = invited?.until ?? 0;
  return (
    <details
      className="joining-details"
      open={(invited === undefined && mail === undefined) || isLocalProblem}
    >
      <summary>{t.common.details}</summary>
      {!isLocalProblem && (
        <p>{mail === undefined ? (hint ?? joinLabel) : t.mailbox.invite.privacy}</p>
      )}
      {mail === 'posted' && (
        <p>
          {invited?.asks === true || phase.approval !== undefined
            ? t.joining.asking.comeBack
            : t.mailbox.joining.comeBack}
        </p>
      )}
      {until !== 0 && <p>{t.joining.until(formatSince(until, today))}</p>}
      <div className="joining-buttons">
        {mail !== undefined && <DiagnosticsButton />}
        <RequestButton request={() => cancelJoin()}>
          {deletesAll ? t.joining.cancelAndDelete : t.joining.cancel}
        </RequestButton>
      </div>
    </details>
  );
}

function Advice({ phase }: { readonly phase: JoiningPhase }) {
  if (phase.requestNumber !== undefined) {
    return (
      <div className="plain-card-words" role="status">
        <h2>{t.nearby.asked}</h2>
        <RequestNumber number={phase.requestNumber} />
      </div>
    );
  }
  if (phase.isForbidden === true) {
    return (
      <AdviceHeading sign={<DoorClosed size={24} />} title={t.browser.forbiddenTitle}>
        {t.browser.forbidden}
      </AdviceHeading>
    );
  }
  if (phase.needsUpdate === true && phase.hint !== null) {
    return (
      <AdviceHeading sign={<CircleAlert size={24} />} title={t.update.first}>
        {phase.hint}
      </AdviceHeading>
    );
  }
  if (phase.isFull === true)
    return <NeedsNewInvite by={inviterIn(phase)} {...t.mailbox.joining.full} />;
  if (phase.approval === 'declined') {
    const { body, title } = t.joining.asking.declined;
    return (
      <AdviceHeading sign={<DoorClosed size={24} />} title={title}>
        {body}
      </AdviceHeading>
    );
  }
  if (phase.mail === 'refused' || phase.approval === 'ended')
    return <NeedsNewInvite by={inviterIn(phase)} {...t.mailbox.joining.ended} />;
  if (phase.approval === 'recorded') {
    return (
      <>
        <AdviceHeading sign={<Clock size={24} />} title={t.nearby.asked}>
          {describeAsking(phase)}
        </AdviceHeading>
        <BackgroundJoinHint />
      </>
    );
  }
  if (phase.server !== undefined) {
    return (
      <AdviceHeading sign={<CircleAlert size={24} />} title={t.diagnostics.noServer}>
        {describeFinding(phase.server, t)}
      </AdviceHeading>
    );
  }
  if (phase.hint === null) {
    return (
      <AdviceHeading sign={<LoaderCircle className="spinner" size={24} />} title={t.joining.title}>
        {t.joining.body}
      </AdviceHeading>
    );
  }
  if (isForOtherNetwork(phase))
    return (
      <NeedsNewInvite by={inviterIn(phase)} {...t.joining.tooFar} ask={t.joining.tooFar.copy} />
    );
  return <NoAnswer phase={phase} />;
}

function AdviceHeading(props: {
  readonly sign: ReactNode;
  readonly title: string;
  readonly children: string;
}) {
  return (
    <>
      <span className="joining-sign" aria-hidden>
        {props.sign}
      </span>
      <div className="plain-card-words" role="status">
        <h2>{props.title}</h2>
        <p>{props.children}</p>
      </div>
    </>
  );
}

function NoAnswer({ phase }: { readonly phase: JoiningPhase }) {
  return (
    <>
      <AdviceHeading sign={<Clock size={24} />} title={t.joining.waiting}>
        {mayLackPort(phase) ? `${adviceFor(phase)} ${t.nearby.lookForPort}` : adviceFor(phase)}
      </AdviceHeading>
      <div className="joining-buttons">
        {!isStuck(phase) && phase.invited?.isByServer !== true && <Reminder phase={phase} />}
        <DiagnosticsButton />
      </div>
      {/* Advise waiting unless the address is wrong, in which case waiting cannot help. */}
      {(!isStuck(phase) || phase.isLocalProblem === true) && <BackgroundJoinHint />}
    </>
  );
}

/** Says why the invite cannot work, and offers a text that asks the inviter for another. */
function NeedsNewInvite(props: typeof t.mailbox.joining.ended & { readonly by: string }) {
  const { ask, by, toSend, body } = props;
  return (
    <>
      <AdviceHeading sign={<DoorClosed size={24} />} title={t.joining.needsInvitation}>
        {body(by)}
      </AdviceHeading>
      <ShareTextButton recipientName={by} label={ask} text={toSend} />
      <RestoreOffer />
    </>
  );
}

function DiagnosticsButton() {
  const { openDialog } = useActions();
  const { listens } = useCapabilities();
  if (!listens) return null;
  return <Button onClick={() => openDialog({ kind: 'diagnostics' })}>{t.diagnostics.title}</Button>;
}

/** Says whether joining continues after the window closes, and offers to start the app at login. */
function BackgroundJoinHint() {
  const { runsWhenClosed } = useStayingOnline();
  const { runsInBackground } = useCapabilities();
  const onDesktop = runsWhenClosed ? t.joining.mayClose : t.joining.mayMinimise;
  const { title, body } = runsInBackground ? onDesktop : t.browser.keepOpen;
  return (
    <div className="joining-next">
      <Bell size={20} aria-hidden />
      <div>
        <h3>{title}</h3>
        <p>{body}</p>
        <StartAtLoginToggle label={t.joining.afterRestart} hint={t.joining.elseByHand} />
      </div>
    </div>
  );
}

function mayLackPort({ invited, isLocalProblem, joinFailure, joinLabel }: JoiningPhase): boolean {
  if (joinFailure === 'kept-away') return false;
  return invited === undefined && isLocalProblem !== true && hasDefaultPort(joinLabel);
}

/** Advice on how to get admitted. */
function adviceFor(phase: JoiningPhase): string {
  const { joinFailure, isLocalProblem, hint, joinLabel } = phase;
  if (isLocalProblem === true) return hint ?? '';
  if (leadsToWrongHost(joinFailure)) return t.joining.leads.astray;
  if (joinFailure === 'no-peer' || joinFailure === 'joining') return t.joining.leads[joinFailure];
  if (joinFailure === 'kept-away') return t.joining.leads['kept-away'];
  if (phase.invited === undefined) return t.nearby.nobodyAt(joinLabel);
  if (phase.invited.isByServer === true)
    return phase.invited.asks === true ? t.joining.asking.next : t.club.admits;
  return t.joining.needed[addressScopeOf([joinLabel])](inviterIn(phase));
}

/** Offers a reminder that asks a member to come online. */
function Reminder({ phase }: { readonly phase: JoiningPhase }) {
  const by = inviterIn(phase);
  const isNear = addressScopeOf([phase.joinLabel]) === 'network' && phase.invited !== undefined;
  const text = t.joining.toSend(sanitizeLine(phase.invited?.groupName ?? ''), isNear);
  return <ShareTextButton recipientName={by} label={t.joining.copyNote(by)} text={text} />;
}
