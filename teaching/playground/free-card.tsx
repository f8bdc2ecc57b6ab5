/** The free play card: the number of peers, and some puzzles. */
import { Button } from '../../renderer/ui/button.tsx';
import { freeRun } from './run/session.ts';
import { PLAYGROUND_PEERS_MAX } from './run/share.ts';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';

const SIZES = Array.from({ length: PLAYGROUND_PEERS_MAX }, (_, index) => index + 1);

export function FreePlayCard() {
  const { run, timeline } = usePlaygroundState();
  const isFull = timeline.lanes.length >= PLAYGROUND_PEERS_MAX;
  const { free } = texts;
  return (
    <section className="lesson" aria-label={free.title}>
      <h2>{free.title}</h2>
      <p>{free.text}</p>
      <div className="lesson-tries">
        <label>
          {free.peers}{' '}
          <select
            value={run.peers}
            onChange={(event) => session.show(freeRun(Number(event.target.value)))}
          >
            {SIZES.map((count) => (
              <option key={count}>{count}</option>
            ))}
          </select>
        </label>
        <Button onClick={() => session.show(freeRun(run.peers))}>{free.anew}</Button>
        <Button disabled={isFull} onClick={() => session.addPeer()}>
          {free.join}
        </Button>
      </div>
      <details>
        <summary>{free.riddles}</summary>
        <ol>
          {free.riddleList.map((riddle) => (
            <li key={riddle}>{riddle}</li>
          ))}
        </ol>
      </details>
    </section>
  );
}
