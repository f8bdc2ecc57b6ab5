/** A message's menu item for pinning, the mark below a pinned message, and the link to one. */
import { Pin, PinOff } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { mayEditInfo, pinOf } from '../../store/group-info.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { useMessage } from '../message-text/quote.tsx';

export function PinItem({ messageId }: { readonly messageId: MessageId }) {
  const { pinMessage } = useActions();
  const isPinned = useChat(({ status }) => pinOf(status, messageId) !== undefined);
  const mayPin = useChat(({ status }) => mayEditInfo(status));
  if (!mayPin) return null;
  const Icon = isPinned ? PinOff : Pin;
  return (
    <MenuItem
      Icon={Icon}
      label={isPinned ? t.pins.unpin : t.pins.pin}
      onClick={() => void pinMessage({ message: messageId, isOn: !isPinned })}
    />
  );
}

export function PinCaption({ text }: { readonly text: string }) {
  return (
    <p className="row-pinned">
      <Pin size={12} aria-hidden />
      {text}
    </p>
  );
}

/** Leads from “Ann pinned a message” to that message. */
export function ShowPinned({ messageId }: { readonly messageId: MessageId }) {
  const { goToMessage } = useActions();
  if (useMessage(messageId)?.content.kind !== 'text') return null;
  return (
    <Button look="link" className="row-show-pinned" onClick={() => goToMessage(messageId)}>
      {t.pins.show}
    </Button>
  );
}
