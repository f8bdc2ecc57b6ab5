/** A list of messages from several groups, each with its group beside it. Choosing one jumps to it. */
import { File, Film, Image, Music } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ListedMessage, MessageListing as Listing } from '../../../shared/ipc/overview.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { LINES_PER_FRAME, useGrowingCount } from '../../hooks/use-growing-count.ts';
import { useChat } from '../../store/store-context.tsx';
import { formatFull, formatShortDay, isoTime } from '../../text/dates.ts';
import { excerptOf } from '../../text/excerpt.ts';
import { Button } from '../../ui/button.tsx';
import { GroupAvatar } from '../group-info/avatars.tsx';
import './message-listing.css';
import { useToday } from '../../hooks/use-today.ts';
import { ReminderTime } from './bookmark.tsx';

const MEDIA_ICONS = { file: File, picture: Image, sound: Music, video: Film };

export function MessageListingPanel(props: {
  readonly label: string;
  readonly listing: Listing;
  readonly onChoose: (message: ListedMessage) => void;
  /** Null if there is no more to show. */
  readonly onMore: (() => void) | null;
  /** Renders a button at the end of a message's line. */
  readonly action?: (message: ListedMessage) => ReactNode;
}) {
  const { listing, onMore } = props;
  const groups = useChat(({ app }) => app.groups);
  const cardOf = (group: string) =>
    groups.find(({ ref }) => ref === group) ?? { ref: group, name: '' };
  const nameOf = (group: string): string => sanitizeLine(cardOf(group).name);
  const today = useToday();
  const count = useGrowingCount(listing.messages.length, LINES_PER_FRAME);
  return (
    <>
      {listing.unreadable.length > 0 && (
        <p className="listing-note">{t.allGroups.unreadable(listing.unreadable.map(nameOf))}</p>
      )}
      <ul className="listing" aria-label={props.label} hidden={listing.messages.length === 0}>
        {listing.messages.slice(0, count).map((message) => (
          <li key={`${message.group} ${message.id} ${message.archive?.position}`}>
            <button type="button" className="listed" onClick={() => props.onChoose(message)}>
              <GroupAvatar group={cardOf(message.group)} size="large" />
              <span className="group-top">
                <bdi className="group-name">{nameOf(message.group)}</bdi>{' '}
                <time
                  className="group-time"
                  dateTime={isoTime(message.writtenAt)}
                  title={formatFull(message.writtenAt)}
                >
                  {formatShortDay(message.writtenAt, today)}
                </time>
              </span>{' '}
              {message.threadTitle !== undefined && (
                <bdi className="listed-thread truncate">
                  {t.mentions.inThread(message.threadTitle)}
                </bdi>
              )}{' '}
              {message.remindsAt !== undefined && (
                <span className="listed-thread row-bookmarked">
                  <ReminderTime at={message.remindsAt} />
                </span>
              )}{' '}
              <ListedText message={message} />{' '}
              {message.unread !== undefined && (
                <span className="group-unread">
                  {message.unread}
                  <span className="sr-only"> {t.groups.newAloud}</span>
                </span>
              )}
            </button>
            {props.action?.(message)}
          </li>
        ))}
      </ul>
      {onMore !== null && (
        <Button className="listing-more" onClick={onMore}>
          {t.allGroups.more}
        </Button>
      )}
    </>
  );
}

function ListedText({
  message: { archive, author, marks, media, text, topicName },
}: {
  readonly message: ListedMessage;
}) {
  const Icon = media === undefined ? null : MEDIA_ICONS[media];
  return (
    <span className="hit-text listed-text">
      {topicName !== undefined && (
        <span className="hit-topic truncate">{t.topics.exported(sanitizeLine(topicName))} </span>
      )}
      <span className="listed-author">
        {archive && `${t.archive.named(sanitizeLine(archive.title))} · `}
        {archive && author === '' ? '' : t.groups.says(sanitizeLine(author) || t.people.newcomer)}
      </span>
      {Icon !== null && <Icon size={14} aria-label={t.files.media[media ?? 'file']} />}
      <bdi>
        {excerptOf(text, marks).map((part, index) =>
          part.isMarked ? <mark key={index}>{part.text}</mark> : part.text,
        )}
      </bdi>
    </span>
  );
}
