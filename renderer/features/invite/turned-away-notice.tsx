/** Names the people who could not join because the user's invite was expired or used up, the group full, or their app too old, and offers the remedy. */
import { UserX } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TurnedAway } from '../../../shared/status/turned-away.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { invitationWith } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { defaultInviteTerms } from './use-invites.ts';
import { NoticeBanner } from '../../ui/banner.tsx';

const NAMES_MAX = 3;

/** The people who were turned away, except those who have since joined with another invite. */
function stillOutside({ app, status }: Pick<ChatState, 'app' | 'status'>): readonly TurnedAway[] {
  if (status === null || !canSendToGroup(status)) return [];
  const turnedAway = selectedGroup(app)?.turnedAway ?? [];
  return turnedAway.filter(({ who }) => status.members.every(({ key }) => key !== who));
}

export function TurnedAwayNotice() {
  const group = useChat(({ app }) => app.selected);
  return useChat((state) => stillOutside(state).length > 0) && <Notice key={group} />;
}

function Notice() {
  const { copyText, dismissTurnedAway, makeInvite, openDialog } = useActions();
  const app = useChat((state) => state.app);
  const status = useChat((state) => state.status);
  const [step, setStep] = useState<'asking' | 'making' | 'copied'>('asking');
  const outside = stillOutside({ app, status });
  // A new invitation would not help where an update is needed, so those guests are named only when nobody else is left.
  const invitable = outside.filter(({ why }) => why !== 'too-old' && why !== 'too-new');
  const mismatch = invitable.length === 0 ? outside[0]?.why : undefined;
  const people = mismatch === undefined ? invitable : outside.filter(({ why }) => why === mismatch);
  const names = people
    .slice(0, NAMES_MAX)
    .map(({ name }) => sanitizeLine(name) || t.common.somebody);
  const texts = t.invite.turnedAway;
  const who = texts.who(names, people.length - names.length);

  async function copyNewInvite(): Promise<void> {
    setStep('making');
    const made = await makeInvite(defaultInviteTerms());
    // In a browser, leave the copying to the invite dialog: it builds the full URL, and a browser may write to the clipboard
    // only right after a tap.
    const link = made.ok && app.capabilities.listens ? made.value.link : null;
    const text = link === null ? null : invitationWith(link, app.download ?? null);
    const isCopied = text !== null && (await copyText({ text }));
    setStep(isCopied ? 'copied' : 'asking');
    if (isCopied) return;
    if (made.ok) void dismissTurnedAway({ state: 'answered' });
    openDialog({ kind: 'invite' });
  }

  if (mismatch !== undefined) {
    return (
      <NoticeBanner kind="turned-away" Icon={UserX} role="status">
        <p>{texts[mismatch === 'too-old' ? 'tooOld' : 'tooNew'](who, people.length)}</p>
        <DismissButton onClick={() => void dismissTurnedAway({ state: 'answered' })} />
      </NoticeBanner>
    );
  }
  const isFull = status?.mailbox?.isFull === true;
  const areAll = (why: TurnedAway['why']): boolean => people.every((person) => person.why === why);
  const why = isFull || areAll('full') ? 'full' : areAll('expired') ? 'expired' : 'used';
  return (
    <NoticeBanner kind="turned-away" Icon={UserX} role="status">
      <p>{step === 'copied' ? texts.copied(who) : texts[why](who, people.length)}</p>
      {step !== 'copied' && (
        <Button
          disabled={step === 'making'}
          onClick={() => (isFull ? openDialog({ kind: 'invite' }) : void copyNewInvite())}
        >
          {why === 'full' && !isFull ? texts.inviteAgain : texts.makeRoom}
        </Button>
      )}
      <DismissButton
        onClick={() => void dismissTurnedAway({ state: step === 'copied' ? 'answered' : 'muted' })}
      />
    </NoticeBanner>
  );
}
