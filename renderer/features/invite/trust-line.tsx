/** Tells the inviter what access the link gives, and offers to write a description if the invite's teaser is empty. */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { isMailLink, trustLineFor } from '../../text/invite-link.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { DescriptionForm, useDescriptionDraft } from '../group-info/description-form.tsx';

export function TrustLine(props: {
  readonly link: string;
  /** The result of copying, announced in place of the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { link, outcome } = props;
  const group = useChat(({ app }) => selectedGroup(app)?.ref);
  const offersWelcome =
    useChat(({ status }) => mayEditInfo(status) && !hasTeaser(status)) && isMailLink(link);
  const [isWriting, setWriting] = useState(false);
  const line = useRef<HTMLParagraphElement>(null);
  // Saving removes the button, so the focus returns to the invite dialog.
  useEffect(() => {
    const dialog = line.current?.closest('dialog');
    return isWriting ? () => dialog?.focus() : undefined;
  }, [isWriting]);
  return (
    <p ref={line} className="field-hint">
      <span role={outcome === undefined ? undefined : 'status'}>
        {outcome ?? (offersWelcome ? t.mailbox.invite.trustWithoutTeaser : trustLineFor(link))}
      </span>{' '}
      {offersWelcome && (
        <button type="button" className="link-button" onClick={() => setWriting(true)}>
          {t.mailbox.invite.welcome}
        </button>
      )}
      {isWriting && group !== undefined && (
        <WelcomeDialog key={group} group={group} onClose={() => setWriting(false)} />
      )}
    </p>
  );
}

function hasTeaser(status: PeerStatus | null): boolean {
  return status?.description !== undefined || (status?.pins ?? []).length > 0;
}

/** Opens above the invite dialog, which has no room for the editor. */
function WelcomeDialog(props: { readonly group: GroupRef; readonly onClose: () => void }) {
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
