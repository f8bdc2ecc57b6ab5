/** An event in the conversation: the head and the actions of its card, and the replies that tell of its changes. */
import { CalendarDays, MapPin } from 'lucide-react';
import { type ComponentProps, type ReactNode, useState } from 'react';
import {
  describeEventTime,
  describeSchedule,
  describeScheduleChange,
  placeLineOf,
  readerTextOf,
} from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { plainText } from '../../../shared/markup/plain-text.ts';
import type { MessageId } from '../../../shared/model.ts';
import { agendaOf, type CalendarEvent, titleOf } from '../../../shared/record/schedule.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { latestHeirOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { mayManage, mayReword } from '../../store/topics.ts';
import { LinkedLine, MessageText } from '../message-text/message-text.tsx';
import { useMessage } from '../message-text/quote.tsx';

interface EventProps {
  readonly event: CalendarEvent;
  /** The event is cancelled or over. */
  readonly hasEnded: boolean;
}

export function EventHead({
  children,
  event,
  hasEnded,
}: EventProps & { readonly children: ReactNode }) {
  const time = describeEventTime(event, 'here');
  return (
    <div className="event-head" data-ended={hasEnded}>
      <CalendarDays size={16} aria-hidden />
      <p>
        {hasEnded && <strong>{event.isCancelled ? t.events.cancelled : t.events.over} </strong>}
        {event.isCancelled ? <s>{time}</s> : time}
      </p>
      {event.place !== '' && (
        <>
          <MapPin size={16} aria-hidden />
          <bdi>
            <LinkedLine text={placeLineOf(event)} />
          </bdi>
        </>
      )}
      {children}
    </div>
  );
}

/** An event that is over can still be moved, since its date may be a slip. */
export function EventActions(
  props: EventProps & { readonly message: ShownText; readonly isTabbable: boolean },
) {
  const { event, hasEnded } = props;
  const { author, content, id, topic } = props.message;
  // A calendar gets the whole series.
  const whole = content.list?.event ?? event;
  const target = { messageId: id, occurrence: event.occurrence };
  const { copyText, openDialog, saveCalendarFile, showWarning } = useActions();
  // An heir looks for these buttons on an earlier event too. Their dialog says whom to ask.
  const offersChange =
    useChat(
      ({ status }) => mayManage(status, latestHeirOf(status, author)) && mayReword(status, topic),
    ) && !event.isCancelled;
  const [step, setStep] = useState<'none' | 'offered' | 'copied'>('none');
  // On iOS only Safari hands the file to the calendar, and a page can't tell whether that has worked.
  const isBrowser = useCapabilities().host === 'browser';
  const offersCopy = isBrowser && step !== 'none' && !hasEnded;

  async function save(): Promise<void> {
    const loaded = await import('./calendar-file.ts').catch(() => null);
    if (loaded === null) return showWarning(t.cards.notLoaded.body);
    const saved = await saveCalendarFile(
      loaded.calendarFileOf(
        id,
        plainText(titleOf(content.text)),
        whole,
        plainText(agendaOf(content.text)),
      ),
    );
    if (!saved.ok) showWarning(saved.error.message);
    // A share sheet may list no calendar, so a user who closes it needs the copy too.
    if (isBrowser || (saved.ok && saved.value)) setStep('offered');
  }

  async function copy(): Promise<void> {
    const text = `${plainText(content.text)}\n${describeSchedule(event, 'here')}`;
    if (await copyText({ text })) setStep('copied');
  }

  const button = (label: string, onClick: () => void) => (
    <button type="button" tabIndex={props.isTabbable ? 0 : -1} onClick={onClick}>
      {label}
    </button>
  );
  return (
    <>
      {!hasEnded && button(t.events.addToCalendar, () => void save())}
      {offersCopy && button(step === 'copied' ? t.events.copied : t.events.copy, () => void copy())}
      {event.isCancelled && button(t.events.updateCalendar, () => void save())}
      {offersChange && button(t.events.move, () => openDialog({ kind: 'move-event', ...target }))}
      {offersChange &&
        !hasEnded &&
        button(t.events.cancel.open, () => openDialog({ kind: 'cancel-event', ...target }))}
      {step !== 'none' && (event.isCancelled || event.sequence > 0) && (
        <span role="status">{t.events.deleteOld}</span>
      )}
    </>
  );
}

/** A reply's text. The notice of an event's change is worded anew, in the reader's zone and language. */
export function ReplyText({
  reply,
  replyTo,
  ...written
}: ComponentProps<typeof MessageText> & {
  readonly reply: ShownText;
  readonly replyTo: MessageId;
}) {
  const quoted = useMessage(replyTo)?.content;
  const event = quoted?.kind === 'text' ? quoted.list?.event : undefined;
  const change = event?.changes.find(
    ({ author, notice }) => notice === reply.id && author === reply.author,
  );
  if (event === undefined || change === undefined || reply.content.isEdited === true)
    return (
      <MessageText {...written} text={readerTextOf({ ...reply.content, text: written.text })} />
    );
  // A place is no markup.
  return (
    <div className="text">
      <p>
        <LinkedLine text={describeScheduleChange(change, event, 'here')} />
      </p>
    </div>
  );
}
