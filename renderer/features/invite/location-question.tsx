/** Asks where the invitees are. Once answered, it shows the answer, which a click can change. */
import { Globe, Wifi } from 'lucide-react';
import { useState } from 'react';
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { explainMailbox } from '../mailbox/use-mailbox.ts';
import './location-question.css';

/** The choice that works from anywhere comes first. */
const PLACES = [
  ['elsewhere', Globe],
  ['here', Wifi],
] as const;

export function LocationQuestion(props: {
  readonly answer: InviteReach | null;
  readonly isBusy: boolean;
  /** Choosing “Somewhere else” will switch the mailbox on, or the mailbox is already on. */
  readonly hasMailbox: boolean;
  readonly onAnswer: (answer: InviteReach) => void;
}) {
  const { answer, isBusy, onAnswer } = props;
  const explained = useChat(explainMailbox);
  // The answer when the dialog opened. If there was one, the user has seen no hints, so a changed answer is shown with its hint.
  const [stored] = useState(answer);
  const hintFor = (place: InviteReach): string =>
    place === 'elsewhere' && props.hasMailbox
      ? `${t.invite.places[place].hint} ${explained}`
      : t.invite.places[place].hint;
  return (
    <fieldset className="friends" data-answered={answer !== null}>
      <legend>{t.invite.where}</legend>
      <div className="friends-places">
        {PLACES.map(([place, Icon]) => (
          <button
            key={place}
            type="button"
            className="friends-place"
            aria-pressed={answer === place}
            // Not `disabled`, so that the button keeps the focus while the group reopens.
            aria-disabled={isBusy}
            onClick={() => {
              if (!isBusy && answer !== place) onAnswer(place);
            }}
          >
            <Icon size={20} aria-hidden />
            <strong>{t.invite.places[place].name}</strong>
            {answer === null && <span className="friends-hint">{hintFor(place)}</span>}
          </button>
        ))}
      </div>
      {answer !== null && stored !== null && answer !== stored && (
        <p className="friends-hint">{hintFor(answer)}</p>
      )}
    </fieldset>
  );
}
