/** Renders a message written before admission to the group, so that it looks like a sent one. */
import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatProfile } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { pictureUrlOf, shownDirectChat } from '../../store/direct.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { useChat } from '../../store/store-context.tsx';
import { formatTime } from '../../text/dates.ts';
import { MessageText } from '../message-text/message-text.tsx';
import { Avatar } from '../../ui/avatar.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { RowNumber } from '../message/row-number.tsx';
import { Bubble } from '../message/message-touch.tsx';
import type { PeerKey } from '../../../shared/model.ts';

export interface EarlyRowProps {
  readonly profile: ChatProfile;
  /** The author's key, if that is another waiting guest. The row is then labelled, so that a guest cannot pose as the inviter. */
  readonly guest?: PeerKey;
  readonly text: string;
  /** Absent for a queued message, which gets its timestamp when it is sent. */
  readonly sentAt?: number;
  /** Null for another person's message. */
  readonly tick: 'sending' | 'sent' | 'undelivered' | null;
  readonly onDelete?: () => void;
}

export function EarlyRow(
  props: EarlyRowProps & { readonly first: boolean; readonly isLast: boolean },
) {
  const { profile, first, onDelete, sentAt, text, tick } = props;
  const [unfolded, setUnfolded] = useState(false);
  const picture = useLoadableUrl(useChat((state) => pictureUrlOf(shownDirectChat(state), profile)));
  const isDirect = useChat((state) => shownDirectChat(state) !== undefined);
  const isTouch = useIsTouch();
  const name = sanitizeLine(profile.name);
  const isOwn = tick !== null;
  const time = sentAt === undefined ? '' : formatTime(sentAt);
  const state = tick === null ? '' : t.delivery[tick];
  const icon = tick === 'undelivered' ? null : tick;
  const number = <RowNumber text={isTouch ? time : ''} title={state} tick={icon} />;
  const head = first && (
    <header className="row-head">
      <bdi className="row-author">{name}</bdi>
      {props.guest !== undefined && <span className="row-time">{t.joining.early.guest}</span>}
      {!isTouch && <span className="row-time">{time}</span>}
    </header>
  );
  const delivery = isOwn && tick !== 'sent' && props.isLast && (
    <p className="row-delivery">{state}</p>
  );
  const body = (
    <div className="row-body">
      <div className="early-text">
        <MessageText text={text} unfolded={unfolded} onToggle={() => setUnfolded(!unfolded)} />
        {onDelete && (
          <IconButton Icon={Trash2} size={16} label={t.joining.early.delete} onClick={onDelete} />
        )}
      </div>
    </div>
  );
  return (
    <article
      className="row row-message"
      aria-label={[name, time, state].filter((part) => part !== '').join(', ')}
      data-own={isOwn}
      data-direct={isDirect || undefined}
      data-first={first}
    >
      {first && !(isTouch && isOwn) && (
        <Avatar name={name} colour={profile.colour} size="large" picture={picture} />
      )}
      {isTouch ? (
        <Bubble colour={profile.colour} head={head}>
          {body}
          <div className="bubble-foot">
            {delivery}
            {number}
          </div>
        </Bubble>
      ) : (
        <>
          {head}
          {body}
          {delivery}
          {number}
        </>
      )}
    </article>
  );
}
