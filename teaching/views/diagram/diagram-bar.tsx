/** The diagram's toolbar: colour legend, frame filter and zoom. */
import './diagram-bar.css';
import { ZoomIn, ZoomOut } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../renderer/ui/icon-button.tsx';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { TraceTimeline } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { rovingFocus } from '../roving-focus.ts';
import { ZOOMS } from './axis.ts';
import {
  FRAME_CATEGORIES,
  type FrameCategory,
  frameCategoryOf,
  frameColourOf,
} from './frame-style.ts';
import type { DiagramOptions } from './use-diagram.ts';

/** A program that puts a counter into its types must not fill the screen with buttons. */
const TYPES_SHOWN = 24;
const TYPE_LENGTH_MAX = 24;

interface Topic {
  readonly category: FrameCategory;
  readonly colour: string;
  readonly words: string;
  readonly hint: string;
}

function topicsOf(timeline: TraceTimeline): readonly Topic[] {
  const { program, topicHints, topics } = texts;
  if (!timeline.isProgram) {
    return FRAME_CATEGORIES.map((category) => {
      return { category, colour: category, words: topics[category], hint: topicHints[category] };
    });
  }
  const types = [...timeline.messageTypes.keys()].slice(0, TYPES_SHOWN).map((type) => {
    const content = { kind: 'foreign', type, body: '' } as const;
    const label = texts.frameLabel(content, timeline.nameOf);
    return {
      category: frameCategoryOf(content),
      colour: frameColourOf(content, timeline),
      words: truncateWithEllipsis(label, TYPE_LENGTH_MAX),
      hint: program.typeHint(label),
    };
  });
  return [
    ...types,
    { category: 'life', colour: 'life', words: program.periodic, hint: program.periodicHint },
  ];
}

export function DiagramBar(props: {
  readonly timeline: TraceTimeline;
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
      {topicsOf(props.timeline).map(({ category, colour, hint, words }) => (
        <button
          key={category}
          type="button"
          className="topic"
          data-topic={colour}
          aria-pressed={!filter.hidden.has(category)}
          title={hint}
          onClick={() => toggle(category)}
        >
          <i aria-hidden /> {words}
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
        {props.timeline.lanes.map(({ id, name }) => (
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
