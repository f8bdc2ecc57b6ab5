/** The table cell of what one peer of a program has delivered with one number, in all its processes. */
import './program.css';
import { type Lane, deliveriesAt } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';

/** A program that delivers ever new texts with one number must not fill the screen. */
const TEXTS_SHOWN = 3;

export function DeliveryCell(props: {
  readonly lane: Lane;
  readonly at: number;
  readonly seq: number;
}) {
  const { at, lane, seq } = props;
  const { legend, times } = texts.program;
  const cells = new Map<string, { text: string; isWrong: boolean; count: number }>();
  for (const { isWrong, seq: number, text } of deliveriesAt(lane, at)) {
    if (number !== seq) continue;
    const key = `${isWrong} ${text}`;
    cells.set(key, { text, isWrong, count: (cells.get(key)?.count ?? 0) + 1 });
  }
  if (cells.size === 0) return <td aria-label={texts.nothing} />;
  return (
    <td>
      {[...cells].slice(0, TEXTS_SHOWN).map(([key, { count, isWrong, text }]) => {
        const state = isWrong ? legend.wrong : count > 1 ? times(count) : legend.delivered;
        return (
          <span
            key={key}
            className="cell"
            data-state="final"
            data-wrong={isWrong}
            title={`#${seq} ${text}: ${state}`}
          >
            {count > 1 && (
              <i className="cell-times" aria-hidden>
                ×{count}
              </i>
            )}
            <b>
              {isWrong && '✗ '}
              {seq}
            </b>{' '}
            {text}
            <span className="sr-only">, {state}</span>
          </span>
        );
      })}
    </td>
  );
}

export function DeliveryLegend() {
  const { legend } = texts.program;
  return (
    <>
      <span>
        <i className="cell" data-state="final" /> {legend.delivered}
      </span>
      <span>
        <i className="cell" data-wrong /> {legend.wrong}
      </span>
      <span>×2 {legend.again}</span>
    </>
  );
}
