/** The control card of the lab, a local group of real peers to experiment on: an introduction, adding peers, and scenarios to play. */
import '../playground/lesson-card.css';
import './lab-card.css';
import { Button } from '../../renderer/ui/button.tsx';
import { texts } from '../i18n/index.ts';
import { type LabAction, LAB_PEERS_MAX, SCENARIOS } from '../../shared/ipc/inspector.ts';

export function LabCard(props: {
  readonly onAct: (act: LabAction) => void;
  /** The number of peers in the group. */
  readonly peers: number;
}) {
  const { onAct, peers } = props;
  const { lab } = texts;
  const isFull = peers >= LAB_PEERS_MAX;
  return (
    <section className="lesson" aria-label={lab.title}>
      <h2>{lab.title}</h2>
      <p>{lab.text}</p>
      <div className="lab-stories">
        {SCENARIOS.map((scenario) => (
          <Button
            key={scenario}
            title={lab.hints[scenario]}
            disabled={scenario === 'late-joiner' && isFull}
            onClick={() => onAct({ kind: 'play', scenario })}
          >
            {lab.scenarios[scenario]}
          </Button>
        ))}
        <Button disabled={isFull} onClick={() => onAct({ kind: 'join' })}>
          {texts.free.join}
        </Button>
      </div>
    </section>
  );
}
