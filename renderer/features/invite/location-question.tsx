/** Asks where the people are whom somebody invites. Once that is known, it shows the answer, and a click changes it. */
import { Globe, Wifi } from 'lucide-react';
import type { Friends } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import './location-question.css';

/** The answer that works for everybody comes first. */
const PLACES = [
  ['elsewhere', Globe],
  ['here', Wifi],
] as const;

export function FriendsQuestion(props: {
  readonly answer: Friends | null;
  readonly isBusy: boolean;
  readonly onAnswer: (answer: Friends) => void;
}) {
  const { answer, isBusy, onAnswer } = props;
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
            // It keeps the focus while the group is opened to them.
            aria-disabled={isBusy}
            onClick={() => {
              if (!isBusy && answer !== place) onAnswer(place);
            }}
          >
            <Icon size={20} aria-hidden />
            <strong>{t.invite.places[place].name}</strong>
            {answer === null && <span className="friends-hint">{t.invite.places[place].hint}</span>}
          </button>
        ))}
      </div>
      {answer !== null && <p className="friends-hint">{t.invite.places[answer].hint}</p>}
    </fieldset>
  );
}
