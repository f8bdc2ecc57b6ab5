/** Offers to fill an empty invite preview: with the founder's message as a pin, or with a description. */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { PINS_MAX } from '../../../shared/record/group-info-limits.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { concealSpoilers } from '../../../shared/markup/spoilers.ts';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { MessageId } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { lastEditableMessage } from '../../store/conversation/references.ts';
import type { TextRow } from '../../store/conversation/rows.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { otherMembersPresence, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isMailLink } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { DescriptionForm, useDescriptionDraft } from '../group-info/description-form.tsx';
import type { PeerStatus } from '../../../shared/status/peer.ts';

const QUOTE_LENGTH_MAX = 120;

/** The messages whose pin the user has declined, so that reopening the dialog does not tick it again. */
const declined = new Set<MessageId>();

export function useOffersDescription(link: string): boolean {
  return (
    useChat(({ status }) => mayEditInfo(status) && !hasInvitePreview(status)) && isMailLink(link)
  );
}

export function PreviewOffer({
  link,
  pin,
}: {
  readonly link: string;
  readonly pin: PreviewPin | null;
}) {
  const group = useChat(({ app }) => selectedGroup(app)?.ref);
  const offersDescription = useOffersDescription(link);
  // The invite dialog's element, while the editor is open above it. Closing the editor focuses it, because saving removes the button.
  const [below, setBelow] = useState<HTMLElement | null>(null);
  useEffect(() => () => below?.focus(), [below]);
  return (
    <>
      {pin !== null && (
        <ToggleField
          label={t.mailbox.invite.pinForGuests(pin.quote)}
          checked={pin.isOn}
          onChange={pin.choose}
        />
      )}
      {offersDescription && pin?.isOn !== true && (
        <Button onClick={({ currentTarget }) => setBelow(currentTarget.closest('dialog'))}>
          {t.mailbox.invite.welcome}
        </Button>
      )}
      {below !== null && group !== undefined && (
        <DescriptionDialog key={group} group={group} onClose={() => setBelow(null)} />
      )}
    </>
  );
}

export interface PreviewPin {
  /** The beginning of the message. */
  readonly quote: string;
  readonly isOn: boolean;
  readonly choose: (isOn: boolean) => void;
  /** Call it when the link is passed on. */
  readonly apply: () => void;
}

/**
 * While the founder is alone, offers their last message as a pin for an invite preview without a description. It is preselected unless
 * it would displace an earlier pin. Null if there is nothing to pin.
 */
export function usePreviewPin(link: string): PreviewPin | null {
  const { pinMessage } = useActions();
  const message = useChat((state) => founderMessageIn(state)?.id);
  const isOffered = useChat(({ status }) => mayPinForGuests(status, message)) && isMailLink(link);
  const text = useChat((state) => founderMessageIn(state)?.content.text ?? '');
  const [hadPin] = useState(useChat(({ status }) => (status?.pins ?? []).length > 0));
  const [choice, setChoice] = useState<boolean | null>(null);
  const [isApplied, setApplied] = useState(false);
  const line = sanitizeLine(concealSpoilers(text));
  if (message === undefined || line === '' || !(isOffered || isApplied)) return null;
  const isOn = choice ?? !(hadPin || declined.has(message));
  return {
    quote: truncateWithEllipsis(line, QUOTE_LENGTH_MAX),
    isOn,
    choose: (isWanted) => {
      setChoice(isWanted);
      if (isWanted) declined.delete(message);
      else declined.add(message);
      if (isApplied) void pinMessage({ message, isOn: isWanted });
    },
    apply: () => {
      setApplied(true);
      if (isOn && !isApplied) void pinMessage({ message, isOn });
    },
  };
}

function mayPinForGuests(status: PeerStatus | null, message: MessageId | undefined): boolean {
  const pins = status?.pins ?? [];
  const fits = pins.length < PINS_MAX && pins.every((pin) => pin.message !== message);
  return fits && mayEditInfo(status) && status?.description === undefined;
}

function founderMessageIn(state: ChatState): TextRow | null {
  const isOnlyMember = state.status !== null && otherMembersPresence(state.status) === 'none';
  return isOnlyMember ? lastEditableMessage(state) : null;
}

function hasInvitePreview(status: PeerStatus | null): boolean {
  return status?.description !== undefined || (status?.pins ?? []).length > 0;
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
