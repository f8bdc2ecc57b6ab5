/** Suggests a safer place to keep the group, before an invitation is used in a Safari tab or an in-app browser. */
import { Button } from '../../../renderer/ui/button.tsx';
import { pageTexts } from '../i18n/texts.ts';
import { CopyLinkButton } from './copy-link-button.tsx';
import './screens.css';

interface Props {
  readonly place: 'homeScreen' | 'usualBrowser';
  /** The group's name. */
  readonly name: string;
  readonly onStay: () => void;
}

export function BetterPlaceScreen({ name, onStay, place }: Props) {
  const { copy, stay, steps, title, why } = pageTexts().betterPlace[place];
  return (
    <main className="page-screen">
      <h1>{title(name)}</h1>
      <p>{why}</p>
      <ol className="page-steps">
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <small>{copy}</small>
      <CopyLinkButton />
      <Button onClick={onStay}>{stay}</Button>
    </main>
  );
}
