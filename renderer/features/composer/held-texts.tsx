/** A place's texts that wait for an earlier file, with a way to send them first. */
import { Hourglass } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import { belongsTo, type Place } from '../../store/composer/place.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';

export function HeldTexts({ place }: { readonly place: Place }) {
  const { sendHeldTexts } = useActions();
  const texts = useChat(
    useShallow((state) => state.heldTexts.filter((held) => belongsTo(state, held, place))),
  );
  if (texts.length === 0) return null;
  const { sendNow, title } = t.composer.held;
  return (
    <section className="composer-sending" aria-label={title}>
      <p role="status">
        {title}{' '}
        <Button look="link" onClick={() => sendHeldTexts(place)}>
          {sendNow}
        </Button>
      </p>
      <ul>
        {texts.map(({ tap, text }) => (
          <li key={tap}>
            <Hourglass size={12} aria-hidden />
            <span dir="auto">{text}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
