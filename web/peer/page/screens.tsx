/** The screens that the page shows in place of the chat. */
import { useState } from 'react';
import { Button } from '../../../renderer/ui/button.tsx';
import { pageTexts } from '../i18n/texts.ts';
import type { TabObstacle } from '../messages.ts';
import { CopyLinkButton } from './copy-link-button.tsx';
import './screens.css';

/** The loading screen until the chat is ready: the same spinner as in index.html, plus the group's name once that is known. */
export function PageLoading({ name }: { readonly name: string }) {
  return (
    <main>
      <div className="page-loading spinner" role="progressbar" aria-label="Lockstep" />
      <p className="page-loading-name">
        <bdi>{name}</bdi>
      </p>
    </main>
  );
}

/** Before an invite is used in a Safari tab or an in-app browser, suggests the Home Screen app or the usual browser as safer storage. */
export function StorageAdviceScreen(props: {
  readonly place: 'homeScreen' | 'usualBrowser';
  readonly groupName: string;
  readonly onStay: () => void;
}) {
  const { copy, stay, steps, title, why } = pageTexts().betterPlace[props.place];
  return (
    <main className="page-screen">
      <h1>{title(props.groupName)}</h1>
      <p>{why}</p>
      <ol className="page-steps">
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <small>{copy}</small>
      <CopyLinkButton />
      <Button onClick={props.onStay}>{stay}</Button>
    </main>
  );
}

/** Says why the chat cannot run in this tab, and offers a remedy. */
export function ObstacleScreen(props: {
  readonly obstacle: TabObstacle;
  readonly onContinue: () => void;
}) {
  const { obstacle, onContinue } = props;
  const { action, text, title } = pageTexts().obstacles[obstacle.kind];
  return (
    <main className="page-screen">
      <h1>{title}</h1>
      <p>{text}</p>
      <Button look="primary" onClick={onContinue}>
        {action}
      </Button>
      {obstacle.kind === 'no-storage' && <CopyLinkButton />}
      {'reason' in obstacle && <small>{obstacle.reason}</small>}
    </main>
  );
}

/**
 * The only screen of a retired tab, whose groups an earlier release moved to the Home Screen app (worker/legacy-parcel.ts). The same
 * identity keys must not run in two places.
 */
export function RetiredScreen({ onResume }: { readonly onResume: () => void }) {
  const [step, setStep] = useState<'moved' | 'resume'>('moved');
  const { action, text, title } = pageTexts().retired[step];
  const proceed = (): void => (step === 'moved' ? setStep('resume') : onResume());
  return (
    <main className="page-screen" aria-live="polite">
      <h1>{title}</h1>
      <p>{text}</p>
      {step === 'moved' && <CopyLinkButton />}
      <Button key={step} onClick={proceed}>
        {action}
      </Button>
    </main>
  );
}
