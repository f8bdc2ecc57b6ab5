/** Global keyboard shortcuts for playback, active unless the focused element needs the key. */
import { useListener } from '../../renderer/hooks/use-listener.ts';
import { type TracedFrame, partitionPoint } from '../../shared/trace/timeline.ts';
import { isFrameShown } from '../views/diagram/filter.ts';
import type { DiagramOptions } from '../views/diagram/use-diagram.ts';
import type { TimelineProps } from '../views/timeline-props.ts';

/** Elements that handle arrow and letter keys themselves. */
const HANDLES_KEYS =
  'input:not([type=checkbox]), select, textarea, [role=tab], .frames-as-text, .side-panel';

/** Elements that handle Space themselves. */
const HANDLES_SPACE = 'button, summary, input';

/** The commands that the playground's and the inspector's sessions share. */
export interface Player {
  readonly toggle: () => void;
  readonly stepForward: () => void;
  readonly stepBack: () => void;
  /** Seeks to this time, clamped to the timeline. */
  readonly go: (at: number) => void;
  readonly pick: (frame: number) => void;
}

/** What is on screen, and the commands behind the shortcuts. */
interface PlaybackKeyHandlers extends TimelineProps {
  readonly player: Player;
  readonly diagramOptions: DiagramOptions;
  /** The frame that the caption explains, if any. */
  readonly explained: TracedFrame | undefined;
  /** Null for real peers, whose frames cannot be dropped. */
  readonly lose: ((frame: number) => void) | null;
  readonly undo: (() => void) | null;
}

export function usePlaybackKeys(handlers: PlaybackKeyHandlers): void {
  useListener(document, 'keydown', (event) => {
    const { target, key, ctrlKey, altKey, metaKey } = event;
    const element = target instanceof HTMLElement ? target : null;
    if (altKey || event.defaultPrevented || element?.matches(HANDLES_KEYS) === true) return;
    const isPressed = element !== null && element.closest(HANDLES_SPACE) !== null;
    const isCommand = ctrlKey || metaKey;
    if (isCommand && key !== 'z') return;
    const act = isCommand ? handlers.undo : commandFor(key, handlers, isPressed);
    if (act === null) return;
    event.preventDefault();
    act();
  });
  useListener(document, 'click', blurClickedButton);
}

/** Blurs a button after a mouse click, so that Space toggles playback instead of pressing it again. */
function blurClickedButton({ detail }: MouseEvent): void {
  const { activeElement } = document;
  if (detail > 0 && activeElement instanceof HTMLButtonElement) activeElement.blur();
}

function commandFor(
  key: string,
  handlers: PlaybackKeyHandlers,
  isPressed: boolean,
): (() => void) | null {
  const { player, diagramOptions, explained, lose } = handlers;
  switch (key) {
    case ' ':
      return isPressed ? null : player.toggle;
    case 'ArrowRight':
      return player.stepForward;
    case 'ArrowLeft':
      return player.stepBack;
    case 'Home':
      return () => player.go(-Infinity);
    case 'End':
      return () => player.go(Infinity);
    case 'ArrowDown':
      return () => pickNext(handlers, 1);
    case 'ArrowUp':
      return () => pickNext(handlers, -1);
    case '+':
      return () => diagramOptions.zoomBy(1);
    case '-':
      return () => diagramOptions.zoomBy(-1);
    case 'Delete':
    case 'Backspace':
      return explained === undefined || lose === null ? null : () => lose(explained.number);
    default:
      return null;
  }
}

/** Selects the frame after or before the explained one. */
function pickNext(handlers: PlaybackKeyHandlers, by: 1 | -1): void {
  const { at, diagramOptions, explained, player, timeline, since } = handlers;
  const { frames } = timeline;
  const end = partitionPoint(frames, ({ sentAt }) => sentAt > at);
  const start = explained === undefined ? end : frames.indexOf(explained);
  for (let i = start + by; i >= 0 && i < end; i += by) {
    const frame = frames[i];
    if (frame === undefined || frame.sentAt < since) return;
    if (isFrameShown(frame, diagramOptions.filter)) return player.pick(frame.number);
  }
}
