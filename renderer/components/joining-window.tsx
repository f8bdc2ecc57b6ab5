/**
 * The window of a group that has not let this user in yet. It looks like the conversation that will take its place. It says
 * who has to come online, and takes messages already.
 */
import { Clock, DoorClosed, LoaderCircle } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { isStuck, isTooFar, type Joining } from '../../shared/ipc/contract.ts';
import { oneLine } from '../../shared/one-line.ts';
import { t } from '../../shared/texts/texts.ts';
import { groupTitle } from '../store/selectors.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { formatSince } from '../text/dates.ts';
import { reachOf } from '../text/reach.ts';
import { useToday } from './conversation-hooks.ts';
import { EarlyComposer, earlyIn, EarlyMessages } from './early-messages.tsx';
import { GroupsButton } from './groups-button.tsx';
import type { Sides } from './use-sides.ts';
import { Option } from './option.tsx';
import { useTray } from './use-tray.ts';
import './joining-window.css';

export function JoiningWindow(props: { readonly phase: Joining; readonly sides: Sides }) {
  const { phase, sides } = props;
  const { cancelJoin } = useActions();
  const title = useChat(groupTitle);
  const hasWritten = useChat((state) => earlyIn(state) !== undefined);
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
              {isTooFar(phase) ? t.joining.tooFar.inList : t.joining.inList}
            </p>
          </div>
          <button
            type="button"
            className="quiet-button joining-cancel"
            onClick={() => void cancelJoin()}
          >
            {hasWritten ? t.joining.cancelAndDelete : t.joining.cancel}
          </button>
        </header>
        <main className="window-main">
          <div className="joining">
            <div className="joining-column">
              <Explanation phase={phase} />
              <EarlyMessages />
            </div>
          </div>
          <EarlyComposer wantsInvitation={isTooFar(phase)} />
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
  return (
    <div className="plain-card joining-card">
      {notice === null && (
        <Head sign={<LoaderCircle className="spinner" size={24} />} title={t.joining.title}>
          {t.joining.words}
        </Head>
      )}
      {notice !== null &&
        (isTooFar(phase) ? <TooFar by={inviterIn(phase)} /> : <Waiting phase={phase} />)}
      {/* Open from the start if the user has typed the address. */}
      {isHere !== true && (
        <details className="plain-card-small" open={invited === undefined}>
          <summary>{t.words.details}</summary>
          <p>{notice ?? target}</p>
          {notice !== null && lacksOnlyMember(phase) && <WaysButton />}
        </details>
      )}
    </div>
  );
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

/** Only a member is missing. An address that leads less far may itself be the reason why nobody answers. */
function lacksOnlyMember(phase: Joining): boolean {
  return !isStuck(phase) && reachOf([phase.target]) === 'everywhere';
}

function Waiting({ phase }: { readonly phase: Joining }) {
  const { invited, target } = phase;
  const [isGood, canHelp] = [lacksOnlyMember(phase), !isStuck(phase)];
  const today = useToday();
  const until = invited?.until ?? 0;
  return (
    <>
      <Head
        sign={isGood ? <Clock size={24} /> : <DoorClosed size={24} />}
        isGood={isGood}
        title={isGood ? t.joining.waitsFor(inviterIn(phase)) : t.joining.noAnswer}
      >
        {adviceFor(phase)}
      </Head>
      {canHelp && !isGood && <p>{t.joining.needed[reachOf([target])]}</p>}
      {canHelp && (
        <MessageToSend
          words={t.joining.tellThem(inviterIn(phase))}
          text={t.joining.toSend(oneLine(invited?.to ?? ''))}
        />
      )}
      <Meanwhile more={until === 0 ? '' : t.joining.until(formatSince(until, today))} />
      {!isGood && <WaysButton />}
    </>
  );
}

function TooFar({ by }: { readonly by: string }) {
  const { tellThem, title, toSend, words } = t.joining.tooFar;
  return (
    <>
      <Head sign={<DoorClosed size={24} />} title={title}>
        {words(by)}
      </Head>
      <MessageToSend words={tellThem(by)} text={toSend} />
    </>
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

/** Says whether the app goes on waiting when its window is closed, and offers to go on after a restart of the computer. */
function Meanwhile({ more }: { readonly more: string }) {
  const hasTray = useTray();
  const { chooseSettings } = useActions();
  const settings = useChat((state) => state.app.settings);
  const isAlwaysOn = settings.alwaysOn === true;
  const goesOn = isAlwaysOn || (hasTray === true && settings.keepRunning);
  return (
    <div className="joining-meanwhile">
      <p>
        {goesOn ? t.joining.mayClose : t.joining.mayMinimise} {more}
      </p>
      {!isAlwaysOn && (
        <Option
          words={t.joining.startAtLogin}
          checked={settings.startAtLogin}
          onChange={(startAtLogin) => chooseSettings({ ...settings, startAtLogin })}
        />
      )}
    </div>
  );
}

/** Tells the newcomer how to get in. */
function adviceFor(phase: Joining): string {
  const { deadEnd, isHere, notice } = phase;
  if (isHere === true) return notice ?? '';
  if (deadEnd === 'no-peer' || deadEnd === 'joining') return t.joining.leads[deadEnd];
  return t.joining.whoHelps(inviterIn(phase));
}

/** Words for the members, who are reached in other ways than this one. */
function MessageToSend({ text, words }: { readonly words: string; readonly text: string }) {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState(false);
  return (
    <div className="joining-message">
      <p>{words}</p>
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
