/** What each peer of a program has on its disk at the playhead. */
import './program.css';
import { useMemo } from 'react';
import type { Turn } from '../../../shared/trace/program.ts';
import { turnsBetween } from '../../../shared/trace/timeline.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import { texts } from '../../i18n/index.ts';
import type { TimelineProps } from '../timeline-props.ts';

/** `at` should change only with the narrative, since every change reads all turns. */
export function DisksPanel({ at, timeline }: TimelineProps) {
  const disks = useMemo(() => {
    const turns = turnsBetween(timeline, -Infinity, at);
    return timeline.lanes.map(({ id }) => diskAfter(turns.filter(({ peer }) => peer === id)));
  }, [at, timeline]);
  return disks.map(({ shortened, values }, index) => (
    <section key={timeline.lanes[index]?.id} className="disk">
      <h3>{timeline.lanes[index]?.name}</h3>
      {values.size === 0 && shortened === null && <p>{texts.program.emptyDisk}</p>}
      {[...values].map(([key, value]) => (
        <code key={key}>
          <b>{key}</b> {JSON.stringify(value)}
        </code>
      ))}
      {shortened !== null && (
        <p>
          {texts.program.shortened} <code>{shortened}</code>
        </p>
      )}
    </section>
  ));
}

/** A store that the recording has shortened may have replaced any key, so only later values are known. */
function diskAfter(turns: readonly Turn[]) {
  const values = new Map<string, unknown>();
  let shortened: string | null = null;
  for (const { kept } of turns) {
    if (kept === null) continue;
    const stored = parseJson(kept);
    if (typeof stored === 'object' && stored !== null) {
      for (const [key, value] of Object.entries(stored)) values.set(key, value);
    } else {
      values.clear();
      shortened = kept;
    }
  }
  return { values, shortened };
}
