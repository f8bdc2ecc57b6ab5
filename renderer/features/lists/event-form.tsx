/** The dialogs that create, move and cancel an event. Loaded on demand. */
import { useState } from 'react';
import {
  describeEventDay,
  describeInterval,
  eventListOf,
} from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { type CalendarEvent, isSameSchedule, withAgenda } from '../../../shared/record/schedule.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err } from '../../../shared/util/result.ts';
import { MONTH_DAYS_MIN } from '../../../shared/view/recurrence.ts';
import { listAt } from '../../../shared/view/series.ts';
import { isAdmin, isSelfPerson, latestHeirOf, peopleOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { Select } from '../../ui/select.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useTextMessage } from '../message-text/quote.tsx';
import {
  BLANK_SCHEDULE,
  draftOf,
  intervalOf,
  intervalsFor,
  type RuleDraft,
  type ScheduleDraft,
  startsInPast,
  validateRule,
  validateSchedule,
  withStartDate,
} from './event-draft.ts';
import { validateOptions } from './list-draft.ts';
import { Form, SeatsField } from './list-form.tsx';
import { useListDraft } from './use-list-draft.ts';

/** It also limits the year to four digits. */
const LAST_DAY = '2999-12-31';

interface EventDraft extends ScheduleDraft, RuleDraft {
  readonly title: string;
  readonly agenda: string;
  readonly seats: string;
}

export function NewEventForm(props: { readonly question?: string; readonly onClose: () => void }) {
  const { onClose, question = '' } = props;
  const { form } = t.events;
  const { sendList } = useActions();
  const topic = useChat(({ conversation }) => conversation.topic);
  const draft = useListDraft<EventDraft>('event', (saved) => ({
    ...BLANK_SCHEDULE,
    agenda: '',
    seats: '',
    every: 'never',
    until: '',
    ...saved,
    title: question || (saved?.title ?? ''),
  }));
  const { change, typed } = draft;

  async function send(element: HTMLFormElement) {
    const text = typed.title.trim();
    if (text === '') return err({ message: form.noTitle });
    const first = scheduleIn(element, typed);
    const schedule = first.ok
      ? validateRule({ ...typed, every: intervalOf(typed) }, first.value)
      : first;
    if (!schedule.ok) return schedule;
    const going = validateOptions([{ label: '', seats: typed.seats }], false);
    if (!going.ok) return going;
    return sendList({
      text: withAgenda(text, typed.agenda.trim()),
      ...eventListOf(going.value[0]?.seats ?? 0),
      schedule: schedule.value,
      ...(topic !== undefined && { topic }),
    });
  }

  return (
    <Form
      title={form.create}
      action={t.lists.form.send}
      send={send}
      draft={draft}
      onClose={onClose}
    >
      <Field label={form.title} value={typed.title} onChange={(title) => change({ title })} />
      <ScheduleFields typed={typed} onChange={change} />
      <RuleFields typed={typed} onChange={change} />
      <SeatsField value={typed.seats} onChange={(seats) => change({ seats })} />
      <label className="field">
        <span className="field-label">{form.agenda}</span>
        <textarea
          className="field-input event-agenda"
          dir="auto"
          rows={3}
          value={typed.agenda}
          onChange={({ target }) => change({ agenda: target.value })}
        />
      </label>
    </Form>
  );
}

export function ChangeEventDialog(props: {
  readonly kind: 'move-event' | 'cancel-event';
  readonly messageId: MessageId;
  readonly occurrence?: number | undefined;
  readonly onClose: () => void;
}) {
  const { kind, messageId, occurrence, onClose } = props;
  const { cancel, series } = t.events;
  const [endsSeries, setEndsSeries] = useState(false);
  const { cancelEvent } = useActions();
  const message = useTextMessage(
    messageId,
    ({ list }) => list !== undefined && listAt(list, occurrence)?.event?.isCancelled === false,
    onClose,
  );
  const list = message?.content.list;
  const event = list && listAt(list, occurrence)?.event;
  const needsAdmin = useChat(
    ({ status }) =>
      message !== null && isInheritedBySelf(status, message.author) && !isAdmin(status),
  );
  if (event === undefined) return null;
  if (needsAdmin) return <AskAdminDialog onClose={onClose} />;
  const target = {
    message: messageId,
    ...(occurrence !== undefined && { occurrence }),
    ...(message?.topic !== undefined && { topic: message.topic }),
  };
  if (kind === 'move-event') return <MoveForm target={target} event={event} onClose={onClose} />;
  return (
    <ConfirmDialog
      title={occurrence === undefined ? cancel.title : series.cancelTitle(describeEventDay(event))}
      label={endsSeries ? series.end : occurrence === undefined ? cancel.confirm : series.cancelOne}
      cancelLabel={cancel.keep}
      isDestructive
      onConfirm={() => cancelEvent({ ...target, ...(endsSeries && { endsSeries }) })}
      onClose={onClose}
    >
      {occurrence !== undefined && (
        <ToggleField label={series.andLater} checked={endsSeries} onChange={setEndsSeries} />
      )}
      <p>{cancel.words}</p>
    </ConfirmDialog>
  );
}

function isInheritedBySelf(status: PeerStatus | null, who: PersonKey): boolean {
  return !isSelfPerson(status, who) && isSelfPerson(status, latestHeirOf(status, who));
}

/** Every app ignores an heir's change of the earlier person's event (rule 15 in shared/record/PERSONS.md). */
function AskAdminDialog({ onClose }: { readonly onClose: () => void }) {
  const status = useChat((state) => state.status);
  const people = status === null ? [] : Object.values(peopleOf(status)).flat();
  const admins = people.filter((person) => person.isAdmin).map(({ name }) => name);
  return (
    <Dialog title={t.events.inherited.title} onClose={onClose}>
      <p>{t.events.inherited.words(admins)}</p>
    </Dialog>
  );
}

function MoveForm(props: {
  readonly target: Omit<GroupArgs<'moveEvent'>, 'schedule'>;
  readonly event: CalendarEvent;
  readonly onClose: () => void;
}) {
  const { event, onClose, target } = props;
  const { form } = t.events;
  const { moveEvent } = useActions();
  // A draft from before another member's change would undo that change.
  const draft = useListDraft<ScheduleDraft>(
    [target.message, event.sequence, ...(event.occurrence ? [event.occurrence] : [])].join('/'),
    (saved) => saved ?? draftOf(event),
  );

  async function send(element: HTMLFormElement) {
    const schedule = scheduleIn(element, draft.typed, event);
    if (!schedule.ok) return schedule;
    if (isSameSchedule(schedule.value, event)) return err({ message: form.unchanged });
    return moveEvent({ ...target, schedule: schedule.value });
  }

  return (
    <Form title={form.move} action={t.lists.form.send} send={send} draft={draft} onClose={onClose}>
      <ScheduleFields typed={draft.typed} onChange={draft.change} />
      <p className="field-hint">
        {event.occurrence === undefined ? form.moveHint : t.events.series.moveHint}
      </p>
    </Form>
  );
}

/** A half-filled date or time input has an empty value, which must not pass for “no end”. */
function scheduleIn(element: HTMLFormElement, typed: ScheduleDraft, before?: CalendarEvent) {
  const isIncomplete = [...element.querySelectorAll('input')].some(
    ({ validity }) => validity.badInput,
  );
  return isIncomplete
    ? err({ message: t.events.form.incomplete })
    : validateSchedule(typed, before);
}

function ScheduleFields(props: {
  readonly typed: ScheduleDraft;
  readonly onChange: (part: Partial<ScheduleDraft>) => void;
}) {
  const { onChange, typed } = props;
  const { form } = t.events;
  const [openedAt] = useState(Date.now);
  const input = (moment: 'start' | 'end', type: 'date' | 'time') => (
    <input
      className="field-input"
      type={type}
      max={type === 'date' ? LAST_DAY : undefined}
      aria-label={form[moment][type]}
      value={typed[moment][type]}
      onChange={({ target }) =>
        onChange(
          moment === 'start' && type === 'date'
            ? withStartDate(typed, target.value)
            : { [moment]: { ...typed[moment], [type]: target.value } },
        )
      }
    />
  );
  return (
    <>
      {(['start', 'end'] as const).map((moment) => (
        <div key={moment} className="event-moment" role="group" aria-label={form[moment].label}>
          <span className="field-label" aria-hidden>
            {form[moment].label}
          </span>
          {input(moment, 'date')}
          {!typed.isAllDay && input(moment, 'time')}
          {moment === 'start' && startsInPast(typed, openedAt) && (
            <p className="event-past" role="status">
              {form.inPast}
            </p>
          )}
        </div>
      ))}
      <ToggleField
        label={form.isAllDay}
        checked={typed.isAllDay}
        onChange={(isAllDay) => onChange({ isAllDay })}
      />
      <Field label={form.place} value={typed.place} onChange={(place) => onChange({ place })} />
    </>
  );
}

function RuleFields(props: {
  readonly typed: EventDraft;
  readonly onChange: (part: Partial<RuleDraft>) => void;
}) {
  const { onChange, typed } = props;
  const { form, series } = t.events;
  const day = Number(typed.start.date.slice(-2));
  const chosen = intervalOf(typed);
  return (
    <>
      <div className="event-rule">
        <Select
          label={form.repeats}
          choices={['never', ...intervalsFor(typed)]}
          describe={(every) =>
            every === 'never'
              ? series.every.never
              : describeInterval(every, Date.parse(typed.start.date))
          }
          chosen={chosen}
          onChoose={(every) => onChange({ every })}
        />
      </div>
      {chosen === 'month' && day > MONTH_DAYS_MIN && (
        <p className="field-hint">{form.skipsMonths(day)}</p>
      )}
      {typed.every !== 'never' && (
        <label className="event-moment">
          <span className="field-label">{form.until}</span>
          <input
            className="field-input"
            type="date"
            max={LAST_DAY}
            value={typed.until}
            onChange={({ target }) => onChange({ until: target.value })}
          />
        </label>
      )}
    </>
  );
}
