/** The newest frames as a table: the diagram's text alternative, for screen readers and worksheets. */
import './frames-as-text.css';
import type { TracedFrame } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { type FrameFilter, isFrameShown } from './diagram/filter.ts';
import { frameCategoryOf } from './diagram/frame-style.ts';
import type { TimelineProps } from './timeline-props.ts';

/** The number of frames listed. The user seeks back for older ones. */
const ROWS = 200;

interface Props extends TimelineProps {
  readonly filter: FrameFilter;
}

export function FramesAsText({ timeline, since, at, filter }: Props) {
  const { nameOf } = timeline;
  const { columns, fates } = texts;
  const frames = timeline.framesSent(since, at);
  const rows = frames.filter((frame) => isFrameShown(frame, filter)).slice(-ROWS);
  return (
    <section
      className="frames-as-text"
      aria-label={texts.fullDiagramAsText}
      // The keyboard scrolls it: a scroll area has to be reachable.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
    >
      {!timeline.isProgram && <p>{texts.frameCounts(...countsOf(frames))}</p>}
      <table>
        <thead>
          <tr>
            <th scope="col">{columns.time}</th>
            <th scope="col">{columns.from}</th>
            <th scope="col">{columns.to}</th>
            <th scope="col">{columns.says}</th>
            <th scope="col">{columns.fate}</th>
          </tr>
        </thead>
        <tbody>
          {rows.toReversed().map((frame) => {
            const { number, sentAt, from, to, content, end } = frame;
            const fate = end !== null && end.at <= at ? end.fate : 'under-way';
            return (
              <tr key={number}>
                <td>{texts.seconds(sentAt - since)}</td>
                <td>{nameOf(from)}</td>
                <td>{nameOf(to)}</td>
                <td>{texts.frameLabel(content, nameOf)}</td>
                <td>{fates[fate]}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

/** Counts the frames with new information: those about elections, and those about messages. */
function countsOf(frames: readonly TracedFrame[]): readonly [number, number] {
  const seen = frames.filter(({ isQuiet }) => !isQuiet);
  const elections = seen.filter(({ content }) => frameCategoryOf(content) === 'election').length;
  return [elections, seen.length - elections];
}
