/** The connections panel: for each direction, the latency and the receiver's suspicion level for the sender. */
import './connections.css';
import { useState } from 'react';
import type { PeerId } from '../../shared/model.ts';
import type { PeerHealth, ConnectionCondition } from '../../shared/trace/events.ts';
import {
  type Lane,
  type TraceTimeline,
  conditionAt,
  partitionPoint,
  snapshotAt,
} from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { LinkButtons } from './link-buttons.tsx';
import type { SetCut } from './peer-actions.ts';

/** The default phi threshold at which a peer is suspected. */
const SUSPECT_AT = 8;
/** Samples per chart: ten seconds. */
const SAMPLES = 40;
/** With more peers, only one peer's connections are shown. */
const ALL_UP_TO = 3;

const CONDITIONS: readonly ConnectionCondition[] = ['whole', 'slow', 'lossy', 'cut'];

/** Injects or removes a fault in one direction of a connection. */
export type SetConnectionCondition = (from: PeerId, to: PeerId, how: ConnectionCondition) => void;

export function ConnectionsPanel(props: {
  readonly timeline: TraceTimeline;
  readonly at: number;
  /** Null in read-only views. */
  readonly treat: SetConnectionCondition | null;
  readonly setCut: SetCut | undefined;
}) {
  const { at, setCut, timeline, treat } = props;
  const { lanes } = timeline;
  const [chosen, setChosen] = useState<PeerId | null>(null);
  const peer = chosen ?? (lanes.length > ALL_UP_TO ? (lanes[0]?.id ?? null) : null);
  const directions = lanes.flatMap((to) =>
    lanes
      .filter((from) => from !== to && to.isTraced)
      .filter((from) => peer === null || from.id === peer || to.id === peer)
      .map((from) => ({ from, to })),
  );
  if (directions.length === 0) return <p>{texts.links.empty}</p>;
  return (
    <>
      {lanes.length > ALL_UP_TO && (
        <select
          className="links-of"
          aria-label={texts.links.of}
          value={peer ?? ''}
          onChange={({ target }) => setChosen(Number(target.value))}
        >
          {lanes.map(({ id, name }) => (
            <option key={id} value={id}>
              {texts.links.ofOne(name)}
            </option>
          ))}
        </select>
      )}
      {setCut && <LinkButtons timeline={timeline} at={at} peer={peer} setCut={setCut} />}
      <table className="links">
        <thead>
          <tr>
            <th scope="col">{texts.links.way}</th>
            <th scope="col">{texts.links.suspicion}</th>
            <th scope="col">{texts.links.roundTrip}</th>
          </tr>
        </thead>
        <tbody>
          {directions.map(({ from, to }) => (
            <DirectionRow
              key={`${from.id} ${to.id}`}
              names={texts.arrow(from.name, to.name)}
              samples={samplesOf(to, from.id, at)}
              how={conditionAt(timeline, from.id, to.id, at)}
              onTreat={treat === null ? null : (how) => treat(from.id, to.id, how)}
            />
          ))}
        </tbody>
      </table>
      <p className="links-hint">{texts.links.hint}</p>
    </>
  );
}

function DirectionRow(props: {
  readonly names: string;
  readonly samples: readonly PeerHealth[];
  readonly how: ConnectionCondition;
  readonly onTreat: ((how: ConnectionCondition) => void) | null;
}) {
  const { how, names, onTreat, samples } = props;
  const now = samples.at(-1);
  const isHeard = now?.isConnected === true;
  const isSuspect = isHeard && now.phi >= SUSPECT_AT;
  return (
    <tr data-heard={isHeard && !isSuspect}>
      <th scope="row">
        {names}
        {onTreat !== null && (
          <select
            aria-label={texts.links.treat(names)}
            value={how}
            onChange={({ target }) => onTreat(target.value as ConnectionCondition)}
          >
            {CONDITIONS.map((state) => (
              <option key={state} value={state}>
                {texts.links.states[state]}
              </option>
            ))}
          </select>
        )}
      </th>
      <td>
        <Suspicion levels={samples.map(({ isConnected, phi }) => (isConnected ? phi : 0))} />
      </td>
      <td>{isSuspect ? texts.links.silent : isHeard ? roundTripText(now) : texts.links.apart}</td>
    </tr>
  );
}

function roundTripText({ rttMs }: PeerHealth): string {
  return rttMs === null ? '…' : texts.links.speed(rttMs);
}

/** A sparkline of the last ten seconds; the dashed line is the suspicion threshold. */
function Suspicion({ levels }: { readonly levels: readonly number[] }) {
  const width = 80;
  const height = 24;
  const top = 5;
  const yOf = (phi: number): number =>
    height - 1 - (Math.min(phi, SUSPECT_AT * 1.2) / SUSPECT_AT) * (height - 1 - top);
  const first = SAMPLES - levels.length;
  const points = levels.map((phi, at) => `${((first + at) / (SAMPLES - 1)) * width},${yOf(phi)}`);
  const now = levels.at(-1) ?? 0;
  return (
    <svg width={width} height={height} role="img" aria-label={texts.links.level(now, SUSPECT_AT)}>
      <line x2={width} y1={top} y2={top} />
      <polyline points={points.join(' ')} />
    </svg>
  );
}

/** A peer's failure detector samples for another peer up to this time; empty if it is not running. */
function samplesOf(lane: Lane, of: PeerId, at: number): readonly PeerHealth[] {
  const { healthSamples } = lane;
  const doing = snapshotAt(lane, at)?.doing ?? 'gone';
  if (doing === 'gone' || doing === 'frozen') return [];
  const end = partitionPoint(healthSamples, (sample) => sample.at > at);
  return healthSamples
    .slice(Math.max(0, end - SAMPLES), end)
    .flatMap(({ others }) => others.filter((other) => other.of === of));
}
