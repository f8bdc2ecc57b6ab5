/** Shown while somebody of the group is looked for: who has to be there, what to write to them, and the way back. */
import { DoorClosed, LoaderCircle } from 'lucide-react';
import { useState } from 'react';
import type { Phase } from '../../shared/ipc/contract.ts';
import { oneLine } from '../../shared/one-line.ts';
import { t } from '../../shared/texts/texts.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { reachOf } from '../text/reach.ts';
import { useTray } from './use-tray.ts';
import './start-card.css';

type Joining = Extract<Phase, { readonly kind: 'joining' }>;

/** The card of the joining phase. */
export function JoiningCard({ phase }: { readonly phase: Joining }) {
  const { deadEnd = 'silent', invited, isHere, notice, target } = phase;
  const { cancelJoin, openDialog } = useActions();
  const isWaiting = notice !== null;
  // Otherwise it helps nobody that a member opens the app.
  const canHelp = isHere !== true && (deadEnd === 'silent' || deadEnd === 'joining');
  return (
    <main className="start">
      <div className="plain-card">
        {isWaiting ? (
          <DoorClosed size={32} aria-hidden />
        ) : (
          <LoaderCircle className="spinner" size={32} aria-hidden />
        )}
        <div className="plain-card-words" role="status">
          <h1>{titleFor(phase)}</h1>
          <p>{adviceFor(phase)}</p>
        </div>
        {isWaiting && canHelp && <MessageToSend group={oneLine(invited?.to ?? '')} />}
        {isWaiting && canHelp && <p>{t.joining.needed[reachOf([target])]}</p>}
        {isWaiting && <Meanwhile />}
        <div className="plain-card-actions">
          {isWaiting && (
            <button type="button" className="button" onClick={() => openDialog({ kind: 'ways' })}>
              {t.ways.title}
            </button>
          )}
          <button type="button" className="button" onClick={() => void cancelJoin()}>
            {t.words.cancel}
          </button>
        </div>
        {/* Whoever has typed an address wants to see it. */}
        {isHere !== true && (
          <details className="plain-card-small" open={invited === undefined}>
            <summary>{t.words.details}</summary>
            <p>{notice ?? target}</p>
          </details>
        )}
      </div>
    </main>
  );
}

function titleFor({ deadEnd = 'silent', invited, isHere, notice }: Joining): string {
  if (notice === null) return t.joining.title;
  const by = oneLine(invited?.by ?? '');
  const isAway = by !== '' && isHere !== true && deadEnd === 'silent';
  return isAway ? t.joining.waitingFor(by) : t.joining.noAnswer;
}

/** Says whether the app goes on waiting when its window is closed. */
function Meanwhile() {
  const hasTray = useTray();
  const { alwaysOn, keepRunning } = useChat((state) => state.app.settings);
  const goesOn = alwaysOn === true || (hasTray === true && keepRunning);
  return <p>{goesOn ? t.joining.mayClose : t.joining.leaveOpen}</p>;
}

/** What has to be so for this user to get in. */
function adviceFor({ deadEnd = 'silent', invited, isHere, notice }: Joining): string {
  if (notice === null) return t.joining.words;
  if (isHere === true) return notice;
  if (deadEnd !== 'silent') return t.joining.leads[deadEnd];
  return t.joining.whoHelps(oneLine(invited?.by ?? ''));
}

/** Words for the members, who are reached in other ways than this one. */
function MessageToSend({ group }: { readonly group: string }) {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState(false);
  const text = t.joining.toSend(group);
  return (
    <div className="joining-message">
      <p>{t.joining.tellThem}</p>
      <blockquote>{text}</blockquote>
      <button
        type="button"
        className="button button-primary"
        onClick={() => void copyText({ text }).then(setCopied)}
      >
        {isCopied ? t.words.copied : t.joining.copyMessage}
      </button>
    </div>
  );
}
