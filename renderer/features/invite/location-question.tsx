/** Asks where the invitees are. Once answered, it is one line with the way back to the question. */
import { Globe, Wifi } from 'lucide-react';
import type { MouseEvent } from 'react';
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { explainMailbox } from '../mailbox/use-mailbox.ts';
import './location-question.css';

/** The choice that works from anywhere comes first. */
const PLACES = [
  ['elsewhere', Globe],
  ['here', Wifi],
] as const;

export function LocationQuestion(props: {
  readonly answer: InviteReach | null;
  /** Choosing “Somewhere else” will switch the mailbox on, or the mailbox is already on. */
  readonly hasMailbox: boolean;
  /** Null asks again. */
  readonly onAnswer: (answer: InviteReach | null) => void;
}) {
  const explained = useChat(explainMailbox);
  const { places, where } = t.invite;
  const answer = (place: InviteReach | null) => (event: MouseEvent) => {
    // The button is about to disappear.
    event.currentTarget.closest('dialog')?.focus();
    props.onAnswer(place);
  };
  if (props.answer !== null)
    return (
      <p className="friends">
        {where} <strong>{places[props.answer].name}</strong>{' '}
        <Button look="link" onClick={answer(null)}>
          {t.invite.change}
        </Button>
      </p>
    );
  return (
    <fieldset className="friends">
      <legend>{where}</legend>
      {PLACES.map(([place, Icon]) => (
        <button key={place} type="button" className="friends-place" onClick={answer(place)}>
          <Icon size={20} aria-hidden />
          <strong>{places[place].name}</strong>
          <span className="friends-hint">
            {places[place].hint} {place === 'elsewhere' && props.hasMailbox && explained}
          </span>
        </button>
      ))}
    </fieldset>
  );
}
