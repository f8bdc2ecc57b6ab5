/** All that a tab shows once it has handed its groups over: how to add the icon, and afterwards where they are. */
import { useEffect, useState } from 'react';
import { pageTexts } from '../i18n/texts.ts';
import { CopyLinkButton } from './copy-link-button.tsx';
import { offerParcel } from './home-screen.ts';
import './screens.css';

interface Props {
  readonly parcel: string;
  /** The tab has retired just now. */
  readonly isFresh: boolean;
}

export function RetiredScreen({ isFresh, parcel }: Props) {
  const [step, setStep] = useState<'adding' | 'moved' | 'again'>(isFresh ? 'adding' : 'moved');
  useEffect(
    () => (step === 'adding' ? offerParcel(parcel, () => setStep('moved')) : undefined),
    [parcel, step],
  );
  const { action, text, title } = pageTexts().handOver[step];
  const next = ({ adding: 'moved', moved: 'again', again: 'adding' } as const)[step];
  return (
    <main className="page-screen" aria-live="polite">
      <h1>{title}</h1>
      <p>{text}</p>
      {step === 'moved' && <CopyLinkButton />}
      <button key={step} type="button" className="button" onClick={() => setStep(next)}>
        {action}
      </button>
    </main>
  );
}
