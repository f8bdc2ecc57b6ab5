/** All pinned messages in full, each with who pinned it. */
import { useRef, useState } from 'react';
import { textWithSchedule } from '../../../shared/i18n/event-text.ts';
import type { PinView } from '../../../shared/status/group-info.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { authorName, senderName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatFull } from '../../text/dates.ts';
import { MessageText } from '../message-text/message-text.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useExcerptedMessage } from '../message-text/quote.tsx';
import { SenderAvatar } from './avatars.tsx';
import './dialogs.css';

export function PinsDialog({ onClose }: { readonly onClose: () => void }) {
  const pins = useChat(({ status }) => status?.pins);
  const isRestricted = useChat(({ status }) => status?.infoRestricted === true);
  return (
    <Dialog title={t.pins.title} onClose={onClose}>
      {pins === undefined ? (
        <p>{t.pins.none}</p>
      ) : (
        <ul className="pins">
          {pins.map((pin) => (
            <PinnedMessage key={pin.message} pin={pin} onShown={onClose} />
          ))}
        </ul>
      )}
      <p className="info-small">
        {isRestricted ? t.groupInfo.adminsOnly : t.groupInfo.everybodyMay}
      </p>
    </Dialog>
  );
}

function PinnedMessage({ onShown, pin }: { readonly pin: PinView; readonly onShown: () => void }) {
  const { goToMessage, pinMessage } = useActions();
  const { at, by, message } = pin;
  const status = useChat((state) => state.status);
  const row = useExcerptedMessage(message);
  const item = useRef<HTMLLIElement>(null);
  const [isUnfolded, setUnfolded] = useState(false);
  const content = row?.content.kind === 'text' ? row.content : null;
  const show = (): void => {
    onShown();
    goToMessage(message);
  };
  const unpin = (): void => {
    // Move the focus to the dialog, because the focused button is about to unmount.
    item.current?.closest('dialog')?.focus();
    void pinMessage({ message, isOn: false });
  };
  return (
    <li ref={item} className="pinned">
      {row && (
        <div className="pinned-head">
          <SenderAvatar message={row} size="small" />
          <bdi>{senderName(status, row)}</bdi>
        </div>
      )}
      {content?.file && (
        <bdi className="info-small">{messageSummaryOf({ file: content.file, text: '' })}</bdi>
      )}
      {content === null && row !== undefined && (
        <p>{row?.content.kind === 'blocked' ? t.direct.blocking.folded : t.message.notHere}</p>
      )}
      {content && content.text !== '' && (
        <MessageText
          text={textWithSchedule(content, 'here')}
          mentions={content.mentions}
          program={content.program}
          unfolded={isUnfolded}
          onToggle={() => setUnfolded(!isUnfolded)}
        />
      )}
      <div className="pinned-foot">
        <span className="info-small" title={formatFull(at)}>
          {t.pins.by(authorName(status, by))}
        </span>
        {mayEditInfo(status) && <Button onClick={unpin}>{t.pins.unpin}</Button>}
        {row && (
          <Button look="soft" onClick={show}>
            {t.pins.show}
          </Button>
        )}
      </div>
    </li>
  );
}
