/**
 * The window of a group that has not let this user in yet. It looks like the conversation that will take its place. It says
 * who has to come online, and takes messages already.
 */
import { Check, DoorClosed, LoaderCircle } from 'lucide-react';
import { useState } from 'react';
import { isStuck, type Joining } from '../../shared/ipc/contract.ts';
import { oneLine } from '../../shared/one-line.ts';
import { t } from '../../shared/texts/texts.ts';
import { groupTitle } from '../store/selectors.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { reachOf } from '../text/reach.ts';
import { EarlyComposer, EarlyMessages } from './early-messages.tsx';
import { GroupsButton } from './groups-button.tsx';
import type { Sides } from './use-sides.ts';
import { useTray } from './use-tray.ts';
import './joining-window.css';

export function JoiningWindow(props: { readonly phase: Joining; readonly sides: Sides }) {
  const { phase, sides } = props;
  const { cancelJoin } = useActions();
  const title = useChat(groupTitle);
  const by = inviterIn(phase);
  return (
    <div className="window">
      <div className="window-centre">
        <header className="header">
          <GroupsButton side={sides.groups} />
          <div className="header-group">
            <h1 className="header-title">
              <bdi>{title}</bdi>
            </h1>
            <p className="header-words joining-state">
              {by === '' || isStuck(phase) ? t.joining.inList : t.joining.waitingFor(by)}
            </p>
          </div>
          <button type="button" className="joining-cancel" onClick={() => void cancelJoin()}>
            {t.joining.cancel}
          </button>
        </header>
        <main className="window-main">
          <div className="joining">
            <div className="joining-column">
              <Explanation phase={phase} />
              <EarlyMessages />
            </div>
          </div>
          <EarlyComposer />
        </main>
      </div>
    </div>
  );
}

function inviterIn({ invited }: Joining): string {
  return oneLine(invited?.by ?? '');
}

function Explanation({ phase }: { readonly phase: Joining }) {
  const { invited, isHere, notice, target } = phase;
  const isWaiting = notice !== null;
  const canHelp = isWaiting && !isStuck(phase);
  const reach = reachOf([target]);
  // An address that leads less far may be the reason why nobody answers.
  const isAllDone = canHelp && reach === 'everywhere';
  const title = isAllDone ? t.joining.allDone : t.joining.noAnswer;
  return (
    <div className="plain-card joining-card">
      <span className="joining-sign" data-done={isAllDone} aria-hidden>
        {!isWaiting && <LoaderCircle className="spinner" size={24} />}
        {isWaiting && (isAllDone ? <Check size={24} /> : <DoorClosed size={24} />)}
      </span>
      <div className="plain-card-words" role="status">
        <h2>{isWaiting ? title : t.joining.title}</h2>
        <p>{adviceFor(phase)}</p>
      </div>
      {canHelp && <p>{t.joining.needed[reach]}</p>}
      {isWaiting && <Meanwhile />}
      {canHelp && <MessageToSend to={inviterIn(phase)} group={oneLine(invited?.to ?? '')} />}
      {isWaiting && !isAllDone && <WaysButton />}
      {/* Whoever has typed an address wants to see it. */}
      {isHere !== true && (
        <details className="plain-card-small" open={invited === undefined}>
          <summary>{t.words.details}</summary>
          <p>{notice ?? target}</p>
          {isAllDone && <WaysButton />}
        </details>
      )}
    </div>
  );
}

function WaysButton() {
  const { openDialog } = useActions();
  return (
    <button type="button" className="button" onClick={() => openDialog({ kind: 'ways' })}>
      {t.ways.title}
    </button>
  );
}

/** Says whether the app goes on waiting when its window is closed. */
function Meanwhile() {
  const hasTray = useTray();
  const { alwaysOn, keepRunning } = useChat((state) => state.app.settings);
  const goesOn = alwaysOn === true || (hasTray === true && keepRunning);
  return <p>{goesOn ? t.joining.mayClose : t.joining.mayMinimise}</p>;
}

/** What has to be so for this user to get in. */
function adviceFor(phase: Joining): string {
  const { deadEnd = 'silent', isHere, notice } = phase;
  if (notice === null) return t.joining.words;
  if (isHere === true) return notice;
  if (deadEnd !== 'silent') return t.joining.leads[deadEnd];
  return t.joining.whoHelps(inviterIn(phase));
}

/** Words for the members, who are reached in other ways than this one. */
function MessageToSend({ group, to }: { readonly to: string; readonly group: string }) {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState(false);
  const text = t.joining.toSend(group);
  return (
    <div className="joining-message">
      <p>{t.joining.tellThem(to)}</p>
      <blockquote>{text}</blockquote>
      <button
        type="button"
        className="button"
        onClick={() => void copyText({ text }).then(setCopied)}
      >
        {isCopied ? t.words.copied : t.joining.copyMessage}
      </button>
    </div>
  );
}
