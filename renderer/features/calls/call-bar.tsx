/** The strip above the whole chat: rings, the user's call, a call to join, and why a call has ended. */
import { Phone, PhoneIncoming, PhoneOff } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { CallProblem } from '../../../shared/ipc/calls.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import { CallPanel } from './call-panel.tsx';
import { useFirstCall, useStartCall } from './call-slots.tsx';
import { playRingtone } from './ringtone.ts';

export function CallBar() {
  const actions = useActions();
  const start = useStartCall();
  const { calls, capabilities, groups, selected } = useChat(({ app }) => app);
  const { ongoing = [], own = null, problem = null, rings = [] } = calls ?? {};
  const nameOf = (group: GroupRef): string => groups.find(({ ref }) => ref === group)?.name ?? '';
  const isAsking = useFirstCall(({ asked }) => asked !== null);
  const isRinging = own === null && !isAsking && rings.some(({ isSilent }) => !isSilent);
  useEffect(() => (isRinging ? playRingtone() : undefined), [isRinging]);
  // A problem is shown where the user is when it arises, and does not follow them.
  const shownIn = useRef(selected);
  useEffect(() => {
    if (shownIn.current !== selected && problem !== null) void actions.dismissCallProblem();
    shownIn.current = selected;
  }, [actions, problem, selected]);
  const joinable = ongoing.find(({ group }) => group === selected);
  // Everything outside a modal dialog is inert. The question before the first call is itself the answer to a ring.
  const topDialog = useTopDialog();
  const dialog = isAsking ? null : topDialog;
  const ringLines = rings.map(({ group }) => (
    <Line key={group} role="alert" icon={<PhoneIncoming size={16} aria-hidden />}>
      <p>
        {t.calls.rings(nameOf(group))} {own !== null && callTexts().problems['other-call']}
      </p>
      <div className="call-choice">
        <Button onClick={() => void actions.declineCall({ group })}>{t.calls.decline}</Button>
        {own === null && (
          <Button look="primary" onClick={() => start({ group, mustExist: true })}>
            {t.calls.answer}
          </Button>
        )}
      </div>
    </Line>
  ));
  return (
    <div className="call-bar">
      {dialog === null ? ringLines : createPortal(ringLines, dialog)}
      {problem !== null && (
        <Line role="alert" isProblem icon={<PhoneOff size={16} aria-hidden />}>
          <p>
            {describeProblem(problem.kind, nameOf(problem.group))}
            {problem.kind === 'refused' && calls?.asksAsTerminal && ` ${callTexts().terminal}`}
          </p>
          <DismissButton onClick={() => void actions.dismissCallProblem()} />
        </Line>
      )}
      {joinable !== undefined && (
        <Line role="status" icon={<Phone size={16} aria-hidden />}>
          <p>{t.calls.ongoing(joinable.names)}</p>
          <Button look="primary" onClick={() => start({ group: joinable.group, mustExist: true })}>
            {t.calls.join}
          </Button>
        </Line>
      )}
      {own !== null && capabilities.host === 'browser' && <CallPanel key={own} bridge={actions} />}
      {own !== null && capabilities.host === 'desktop' && (
        <Line role="status" icon={<Phone size={16} aria-hidden />}>
          <p>{t.calls.named(nameOf(own))}</p>
          <Button onClick={() => start({ group: own, mustExist: true })}>{t.calls.show}</Button>
          <Button look="alarm" onClick={() => void actions.leaveCall()}>
            {t.calls.leave}
          </Button>
        </Line>
      )}
      <FirstCallDialog />
    </div>
  );
}

function describeProblem(kind: CallProblem, name: string): string {
  const text = callTexts().problems[kind];
  return typeof text === 'string' ? text : text(name);
}

function Line(props: {
  readonly role: 'alert' | 'status';
  readonly isProblem?: boolean;
  readonly icon: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className="call-line" role={props.role} data-problem={props.isProblem}>
      {props.icon}
      {props.children}
    </div>
  );
}

function FirstCallDialog() {
  const { holdRing, saveSettings, startCall } = useActions();
  const settings = useChat(({ app }) => app.settings);
  const { asked } = useFirstCall();
  const group = asked?.group;
  useEffect(() => {
    if (group === undefined) return undefined;
    void holdRing({ group, isOn: true });
    return () => void holdRing({ group, isOn: false });
  }, [group, holdRing]);
  if (asked === null) return null;
  const { address, agree, experimental, title } = callTexts().first;
  return (
    <ConfirmDialog
      title={title}
      label={agree}
      onConfirm={() => {
        void saveSettings({ ...settings, knowsCalls: true, chosen: ['knowsCalls'] });
        void startCall(asked);
      }}
      onClose={() => useFirstCall.setState({ asked: null })}
    >
      <p>{address}</p>
      <p>{experimental}</p>
    </ConfirmDialog>
  );
}
