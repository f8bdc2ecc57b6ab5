/**
 * The only screen of a retired tab, whose groups an earlier release moved to the Home Screen app (worker/legacy-parcel.ts). The same
 * identity keys must not run in two places.
 */
import { useState } from 'react';
import { Button } from '../../../renderer/ui/button.tsx';
import { pageTexts } from '../i18n/texts.ts';
import { CopyLinkButton } from './copy-link-button.tsx';
import './screens.css';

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
