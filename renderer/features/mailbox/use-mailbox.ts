/** The selected group's mailbox: its status, and the commands that change it. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError, PeerStatus } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, isAdmin, peopleOf, selectedGroup } from '../../store/selectors.ts';
import { useActions } from '../../store/store-context.tsx';

/** False if the app was started without the mailbox. */
export function isMailboxAvailable({ app }: ChatState): boolean {
  return selectedGroup(app)?.mailbox !== undefined;
}

/** Whether the mailbox is off, and this user can switch it on. */
export function canSwitchMailboxOn(state: ChatState): boolean {
  const { status } = state;
  const isOff = status?.mailbox === undefined;
  return isOff && isMailboxAvailable(state) && mayChooseRelays(status) && canSendToGroup(status);
}

/** What the mailbox puts on servers, or would if this app switched it on. */
export function explainMailbox({ app, status }: ChatState): string {
  const mailbox = status?.mailbox;
  const hasFiles =
    mailbox === undefined
      ? app.capabilities.hasFileServers
      : (mailbox.fileServers ?? []).length > 0;
  return hasFiles ? t.mailbox.explainedWithFiles : t.mailbox.explained;
}

export function adminNames(status: PeerStatus): readonly string[] {
  const { offline, online } = peopleOf(status);
  return [...online, ...offline].filter((person) => person.isAdmin).map(({ name }) => name);
}

/** Runs one command at a time, which may take seconds if it probes relays. `problem` is empty unless the last failed. */
export function useMailboxCommand() {
  const { chooseRelays } = useActions();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');

  async function run(command: () => Promise<Result<unknown, PeerError>>): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    setProblem('');
    const answer = await command();
    setBusy(false);
    if (!answer.ok) setProblem(answer.error.message);
  }

  const switchOn = (): void => void run(() => chooseRelays({ own: null }));
  return { isBusy, problem, run, switchOn };
}

/** A direct chat has no admin, so both of its members may choose the relays. */
export function mayChooseRelays(status: ChatState['status']): boolean {
  return isAdmin(status) || status?.direct !== undefined;
}
