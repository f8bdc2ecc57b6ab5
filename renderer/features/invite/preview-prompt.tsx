/** Offers to fill an empty invite preview with a description. */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { lastEditableMessage } from '../../store/conversation/references.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { isMailLink } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { DescriptionForm, useDescriptionDraft } from '../group-info/description-form.tsx';
import { personsOf } from '../../../shared/persons.ts';

/** What guests see before they are admitted: the founder's `intro`, only the group's `info` (description and pins), or nothing. */
export function previewKindOf(state: ChatState): 'intro' | 'info' | 'empty' {
  const { description, members = [], pins = [] } = state.status ?? {};
  if (personsOf(members).length === 1 && lastEditableMessage(state) !== null) return 'intro';
  return description !== undefined || pins.length > 0 ? 'info' : 'empty';
}

export function PreviewPrompt({
  link,
  look = 'plain',
}: {
  readonly link: string;
  readonly look?: 'plain' | 'link';
}) {
  const group = useChat(({ app }) => selectedGroup(app)?.ref);
  const isOffered = useChat(
    (state) => mayEditInfo(state.status) && previewKindOf(state) === 'empty',
  );
  // The invite dialog's element, while the editor is open above it. Closing the editor focuses it, because saving removes the button.
  const [inviteDialog, setInviteDialog] = useState<HTMLElement | null>(null);
  useEffect(() => () => inviteDialog?.focus(), [inviteDialog]);
  return (
    <>
      {isOffered && isMailLink(link) && (
        <Button
          look={look}
          onClick={({ currentTarget }) => setInviteDialog(currentTarget.closest('dialog'))}
        >
          {t.mailbox.invite.welcome}
        </Button>
      )}
      {inviteDialog !== null && group !== undefined && (
        <DescriptionDialog key={group} group={group} onClose={() => setInviteDialog(null)} />
      )}
    </>
  );
}

/** Opens above the invite dialog, which has no room for the editor. */
function DescriptionDialog(props: { readonly group: GroupRef; readonly onClose: () => void }) {
  const { group, onClose } = props;
  const [draft, setDraft] = useDescriptionDraft(group);
  const form = useRef<HTMLDivElement>(null);
  // Runs after `Dialog` has focused its primary button.
  useEffect(() => form.current?.querySelector('textarea')?.focus(), []);

  function change(text: string | undefined): void {
    setDraft(text);
    if (text === undefined) onClose();
  }

  return createPortal(
    <Dialog title={t.mailbox.invite.welcome} onClose={onClose}>
      <p>{t.mailbox.invite.welcomeHint}</p>
      <div ref={form}>
        <DescriptionForm text={draft ?? ''} saved="" onChange={change} />
      </div>
    </Dialog>,
    document.body,
  );
}
