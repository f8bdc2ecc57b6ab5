/** The form for polls, tasks, lists and queues, each with its own defaults, and the form that adds an option. */
import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import {
  type List,
  type ListStyle,
  OPTIONS_MAX,
  LIST_PRESETS,
} from '../../../shared/record/list.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { blankOption, validateOptions } from './list-draft.ts';
import type { ListFormDraft, OptionDraft } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useListDraft } from './use-list-draft.ts';
import './list-form.css';

/** The styles that the form for a list offers. A poll has a form of its own. */
const PRESETS = ['list', 'task', 'queue'] as const;

export function ListForm(props: {
  readonly kind: ListStyle;
  readonly question?: string;
  readonly onClose: () => void;
}) {
  const { kind, onClose, question = '' } = props;
  const preset = LIST_PRESETS[kind === 'poll' ? 'poll' : 'list'];
  const { form } = t.lists;
  const { sendList } = useActions();
  const topic = useChat(({ conversation }) => conversation.topic);
  const blank = blankOption(preset.seats);
  const draft = useListDraft<ListFormDraft>(kind, (savedDraft) => ({
    style: kind,
    options: [blank, blank],
    task: blankOption(LIST_PRESETS.task.seats),
    isSingle: preset.isSingle,
    ...savedDraft,
    question: question || (savedDraft?.question ?? ''),
  }));
  const { isSingle, options: typed, question: text, style, task } = draft.typed;
  const { hasLabels } = LIST_PRESETS[style];

  function change(next: OptionDraft, index: number): void {
    const options = typed.with(index, next);
    // Always keep an empty option at the end.
    const isLastUsed =
      index === options.length - 1 && next.label !== '' && options.length < OPTIONS_MAX;
    draft.change({ options: isLastUsed ? [...options, { ...next, label: '' }] : options });
  }

  async function send() {
    if (text.trim() === '') return err({ message: form.noQuestion });
    const unlabelled = style === 'task' ? task : blankOption(0);
    const options = validateOptions(hasLabels ? typed : [unlabelled], hasLabels);
    if (!options.ok) return options;
    return sendList({
      text: text.trim(),
      style,
      isSingle: isSingle || !hasLabels,
      options: options.value,
      ...(topic !== undefined && { topic }),
    });
  }

  return (
    <Form title={form.titles[style]} action={form.send} send={send} draft={draft} onClose={onClose}>
      {kind !== 'poll' && (
        <div className="list-presets" role="radiogroup" aria-label={form.preset}>
          {PRESETS.map((one) => (
            <ToggleField
              key={one}
              radioGroup="preset"
              label={t.lists.styles[one]}
              checked={one === style}
              onChange={() => draft.change({ style: one })}
            />
          ))}
        </div>
      )}
      <Field
        label={form.question}
        placeholder={form.examples[style]}
        value={text}
        onChange={(next) => draft.change({ question: next })}
      />
      {hasLabels && <Options typed={typed} hasSeats={style !== 'poll'} onChange={change} />}
      {style === 'task' && (
        <SeatsField
          value={task.seats}
          onChange={(seats) => draft.change({ task: { ...task, seats } })}
        />
      )}
      {hasLabels && (
        <ToggleField
          label={form.isSingle}
          checked={isSingle}
          onChange={(next) => draft.change({ isSingle: next })}
        />
      )}
    </Form>
  );
}

export function OptionForm(props: {
  readonly messageId: MessageId;
  readonly list: List;
  readonly onClose: () => void;
}) {
  const { addOption } = useActions();
  const blank = blankOption(props.list.options.at(-1)?.seats ?? 0);
  const draft = useListDraft<Pick<ListFormDraft, 'options'>>(
    props.messageId,
    (savedDraft) => savedDraft ?? { options: [blank] },
  );
  const typed = draft.typed.options;

  async function send() {
    const options = validateOptions(typed, true);
    if (!options.ok) return options;
    const [option = { label: '', seats: 0 }] = options.value;
    return addOption({ message: props.messageId, ...option });
  }

  return (
    <Form
      title={t.lists.addOption}
      action={t.lists.form.add}
      send={send}
      draft={draft}
      onClose={props.onClose}
    >
      <Options
        typed={typed}
        before={props.list.options.length}
        hasSeats={props.list.style !== 'poll' || props.list.options.some(({ seats }) => seats > 0)}
        onChange={(option) => draft.change({ options: [option] })}
      />
    </Form>
  );
}

export function SeatsField(props: {
  readonly value: string;
  readonly onChange: (seats: string) => void;
}) {
  const { noLimit, seats, seatsHint } = t.lists.form;
  return <Field label={seats} hint={seatsHint} numeric placeholder={noLimit} {...props} />;
}

function Options(props: {
  readonly typed: readonly OptionDraft[];
  /** The number of options that the list has already. */
  readonly before?: number;
  /** False for a plain poll, whose options have no limit. */
  readonly hasSeats: boolean;
  readonly onChange: (option: OptionDraft, index: number) => void;
}) {
  const { form } = t.lists;
  const first = (props.before ?? 0) + 1;
  return (
    <div
      className="list-options"
      data-seats={props.hasSeats}
      role="group"
      aria-label={form.options}
    >
      <span className="field-label" aria-hidden>
        {props.before === undefined ? form.options : form.label}
      </span>
      {props.hasSeats && (
        <span className="field-label" aria-hidden>
          {form.seats}
        </span>
      )}
      {props.typed.map((option, index) => [
        <input
          key={`label ${index}`}
          className="field-input"
          dir="auto"
          data-option
          aria-label={form.option(first + index)}
          placeholder={form.option(first + index)}
          value={option.label}
          onChange={({ target }) => props.onChange({ ...option, label: target.value }, index)}
        />,
        props.hasSeats && (
          <input
            key={`seats ${index}`}
            className="field-input"
            inputMode="numeric"
            aria-label={form.seatsOf(first + index)}
            placeholder={form.noLimit}
            value={option.seats}
            onChange={({ target }) => props.onChange({ ...option, seats: target.value }, index)}
          />
        ),
      ])}
      {props.hasSeats && <p className="field-hint">{form.seatsHint}</p>}
    </div>
  );
}

/**
 * Enter in a filled field moves to the next option, so that a poll is not sent half finished. In an empty field it
 * submits.
 */
function goToNextOption(event: KeyboardEvent<HTMLFormElement>): void {
  const { currentTarget, key, target } = event;
  const isFilled =
    target instanceof HTMLInputElement && target.type === 'text' && target.value !== '';
  if (key !== 'Enter' || !isFilled) return;
  const fields = [...currentTarget.querySelectorAll('input')];
  const next = fields.slice(fields.indexOf(target) + 1).find((field) => 'option' in field.dataset);
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}

export function Form(props: {
  readonly title: string;
  readonly action: string;
  /** Validates and submits the form. */
  readonly send: (form: HTMLFormElement) => Promise<Result<unknown, { readonly message: string }>>;
  /** Escape and a click outside keep the draft; submitting and Cancel discard it. */
  readonly draft: Pick<ReturnType<typeof useListDraft>, 'discard' | 'keep'>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { draft, onClose } = props;
  const { clear, problem, run } = useCommand();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>('.field-input')?.focus(), []);

  function onSent(): void {
    draft.discard();
    onClose();
  }

  const closeWith = (how: 'discard' | 'keep') => (): void => {
    draft[how]();
    onClose();
  };

  return (
    <Dialog title={props.title} onClose={closeWith('keep')}>
      <form
        ref={form}
        className="dialog-form list-form"
        noValidate
        onInput={clear}
        onKeyDown={goToNextOption}
        onSubmit={(event) => {
          event.preventDefault();
          void run(() => props.send(event.currentTarget), onSent);
        }}
      >
        {props.children}
        <FieldError message={problem} />
        <div className="dialog-actions">
          <Button onClick={closeWith('discard')}>{t.common.cancel}</Button>
          <Button type="submit" look="primary">
            {props.action}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
