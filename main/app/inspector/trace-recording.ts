/**
 * Records what happens in a group while somebody looks, and tells a window what is new. It must not slow the group down:
 * while more happens than anybody can follow, it looks away.
 */
import type { PeerId } from '../../../shared/model.ts';
import type { Fact, Telling } from '../../../shared/trace/events.ts';
import { Gatherer } from '../../../shared/trace/collector.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { monotonicNow } from '../../peer/clock.ts';

/** What can be looked at. */
export interface Scene {
  /** The peers that tell what happens to them. */
  readonly watched: readonly PeerId[];
  /** How much later a window hears of something, milliseconds. Until then, what several peers tell is put in order. */
  readonly lateMs: () => number;
  readonly begin: (witness: (told: readonly (Telling | Fact)[]) => void) => void;
  /** Nothing is to be told until it begins again; left out where that cannot be. */
  readonly rest?: () => void;
  readonly end: () => Promise<void>;
}

export interface Recording {
  /** Everything that the window was told. */
  readonly all: readonly Fact[];
  readonly end: () => Promise<void>;
}

/** A window gets what is new this often, milliseconds. */
const TELL_MS = 100;

/** If more than this is told within {@link TELL_MS}, nobody can follow it: some hundred messages. */
const TOLD_AT_ONCE_MAX = 2_000;

/** How long it then looks away, milliseconds. */
const REST_MS = 2_000;

/**
 * A recording with this many facts is full. It takes some hundred megabytes, and a group at rest needs hours to get
 * there.
 */
const FACTS_MAX = 400_000;

/** Begins to look, and tells what is new until it is ended or the recording is full. */
export function record(scene: Scene, tell: (fresh: readonly Fact[]) => void): Recording {
  const all: Fact[] = [];
  let fresh: Fact[] = [];
  let told = 0;
  let resting: NodeJS.Timeout | undefined;
  let ending: Promise<void> | null = null;
  const gatherer = new Gatherer(scene.watched, (fact) => fresh.push(fact));
  const begin = (): void => {
    scene.begin((some) => {
      for (const each of some) told += each.kind === 'logs' ? each.cells.length : 1;
      gatherer.take(some);
      if (told > TOLD_AT_ONCE_MAX && scene.rest !== undefined) rest(scene.rest);
    });
  };
  const rest = (stop: () => void): void => {
    told = 0;
    stop();
    const at = monotonicNow();
    gatherer.take([
      ...scene.watched.map((peer) => ({ at, peer, kind: 'hushes' }) as const),
      { at, kind: 'notes', text: t.sight.tooMuch },
    ]);
    resting = setTimeout(begin, REST_MS);
  };
  const end = (): Promise<void> => {
    clearInterval(timer);
    clearTimeout(resting);
    ending ??= scene.end();
    return ending;
  };
  const timer = setInterval(() => {
    told = 0;
    gatherer.tellUntil(monotonicNow() - scene.lateMs());
    if (fresh.length === 0) return;
    if (all.length + fresh.length > FACTS_MAX) {
      fresh.push({ at: fresh.at(-1)?.at ?? 0, kind: 'notes', text: t.sight.full });
      void end();
    }
    for (const fact of fresh) all.push(fact);
    tell(fresh);
    fresh = [];
  }, TELL_MS);
  begin();
  return { all, end };
}
