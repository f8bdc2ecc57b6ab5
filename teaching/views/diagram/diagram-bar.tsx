/** The diagram's toolbar: colour legend, frame filter and zoom. */
import './diagram-bar.css';
import { ZoomIn, ZoomOut } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../renderer/ui/icon-button.tsx';
import type { Lane } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { rovingFocus } from '../roving-focus.ts';
import { ZOOMS } from './axis.ts';
import { FRAME_CATEGORIES, type FrameCategory } from './frame-style.ts';
import type { DiagramOptions } from './use-diagram.ts';

export function DiagramBar(props: {
  readonly lanes: readonly Lane[];
  readonly diagramOptions: DiagramOptions;
  /** Content before the legend. */
  readonly children?: ReactNode;
}) {
  const { filter, isText, setFilter, setIsText, zoom, zoomBy } = props.diagramOptions;
  const toggle = (topic: FrameCategory): void => {
    const hidden = new Set(filter.hidden);
    if (!hidden.delete(topic)) hidden.add(topic);
    setFilter({ ...filter, hidden });
  };
  return (
    <div className="diagram-bar" role="toolbar" aria-label={texts.shown} ref={rovingFocus}>
      {props.children}
      {FRAME_CATEGORIES.map((topic) => (
        <button
          key={topic}
          type="button"
          className="topic"
          data-topic={topic}
          aria-pressed={!filter.hidden.has(topic)}
          title={texts.topicHints[topic]}
          onClick={() => toggle(topic)}
        >
          <i aria-hidden /> {texts.topics[topic]}
        </button>
      ))}
      <select
        aria-label={texts.messagesOf}
        value={filter.peer ?? ''}
        onChange={({ target }) =>
          setFilter({ ...filter, peer: target.value === '' ? null : Number(target.value) })
        }
      >
        <option value="">{texts.ofAll}</option>
        {props.lanes.map(({ id, name }) => (
          <option key={id} value={id}>
            {texts.ofOne(name)}
          </option>
        ))}
      </select>
      <label>
        <input
          type="checkbox"
          checked={isText}
          onChange={({ target }) => setIsText(target.checked)}
        />
        {texts.asText}
      </label>
      <IconButton
        label={texts.zoomOut}
        Icon={ZoomOut}
        disabled={zoom === ZOOMS[0]}
        aria-keyshortcuts="-"
        onClick={() => zoomBy(-1)}
      />
      <IconButton
        label={texts.zoomIn}
        Icon={ZoomIn}
        disabled={zoom === ZOOMS.at(-1)}
        aria-keyshortcuts="+"
        onClick={() => zoomBy(1)}
      />
    </div>
  );
}
