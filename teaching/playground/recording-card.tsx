/** The card beside a recording: what went wrong in it, or else how to use it. */
import { texts } from '../i18n/index.ts';
import { FaultCard } from '../views/fault-card.tsx';
import { session, usePlaygroundState } from './page-session.ts';

export function RecordingCard() {
  const { timeline } = usePlaygroundState();
  if (timeline.fault !== null) return <FaultCard timeline={timeline} onGo={session.showFault} />;
  return (
    <section className="lesson" aria-label={texts.recording.title}>
      <h2>{texts.recording.title}</h2>
      <p>{texts.recording.text}</p>
    </section>
  );
}
