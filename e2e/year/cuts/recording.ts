/** Makes a tap, and takes a snapshot after each of its effects. Such a cut is what a kill at that moment leaves behind. */
import type { PeerOptions } from '../../../main/peer/peer-options.ts';
import { sleep } from '../../../main/util/clock.ts';
import { INITIAL_STATE } from '../../../renderer/store/reducer.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { RequestName } from '../../../shared/ipc/requests.ts';
import { advance, drive, elapsedMs } from '../../host/clock.ts';
import { App } from '../app.ts';
import { openWindow } from '../claims/open-window.ts';
import type { Device } from '../club.ts';
import { watchEffects } from './effects.ts';
import { FailingDisk, STILL_FULL } from './failing-disk.ts';
import type { Faults } from './faults.ts';
import { LateWrites } from './late-writes.ts';
import { goOffline, UNREACHED_PUSHES } from './offline.ts';
import { openJournal } from './page.ts';
import {
  copyFolder,
  restoreSnapshot,
  type Snapshot,
  takePushes,
  takeSnapshot,
} from './snapshot.ts';
import { isAlone, isJournalled, isOwing, isWarning, type Tap, type World } from './tap.ts';
import { LOOK_MS, valueOf, Visit } from './visit.ts';
import type { Scene } from './worlds.ts';

/** How the answers end which say that a tap is not done yet, but will be. */
const PROMISES = [t.errors.doneLater, t.devices.retire.failed(['|']).replace(/.*\|/, '')];

const SEED = 3;
/** How long the undisturbed app stays open after the tap. */
export const UNDISTURBED_MS = 40_000;
/** Each way, as long as to a relay. */
const PUSH_MS = 10;

const nothing: (value?: unknown) => void = () => undefined;

type Page = Parameters<typeof openWindow>[0];

export interface Setting {
  readonly scene: Scene;
  readonly world: World;
  readonly tap: Tap;
  /** Before the tap's visit. */
  readonly start: Snapshot;
  readonly faults: Faults;
  /** With the fault `failed-write`: the number of the write that fails. */
  readonly failingWrite?: number;
  /** With the fault `recovery-file`: the groups that the file opens. */
  readonly groupsInFile?: readonly string[];
}

/** `answer` and the screen are those of the last moment before the next effect, which is the worst one for a kill. */
export interface Cut {
  readonly effect: string;
  /** Since the tap. */
  readonly ms: number;
  snapshot: Snapshot;
  /** Undefined until the window has it. */
  answer: unknown;
  looksDone: boolean;
  /** The message with which the window has been refused. */
  refusal: string | null;
  /** The answer says that the tap is not done yet, but will be. */
  isPromised: boolean;
  /** A write fails, and the screen says so. Once there is room again, that excuses nothing. */
  isWarned: boolean;
  /** With the fault `failed-write`: the names of the writes so far. */
  readonly writes: readonly string[];
  /** The screen has accepted a journalled tap. */
  readonly isOnScreen: boolean;
}

/** A kill after the effect of this cut. It waits until this time, if that is later. */
interface Kill {
  readonly cut: number;
  readonly ms: number;
}

/** The devices that are open during the tap. */
export function besideOf({ scene, tap }: Setting): readonly Device[] {
  const named = (tap.beside ?? []).map((name) => scene.device(name));
  return [...scene.laptopsBeside(scene.device(tap.by)), ...named];
}

/** A push counts once the service has it, and the app learns of that later. */
function slowPushes(
  { pushed }: Device,
  isKilled: () => boolean,
  isOffline: () => boolean,
): Partial<PeerOptions> {
  return {
    async pushTransport(pushes) {
      await sleep(PUSH_MS);
      if (isOffline()) return UNREACHED_PUSHES.pushTransport(pushes);
      if (!isKilled()) pushed.push(...pushes.map(({ endpoint }) => endpoint));
      await sleep(PUSH_MS);
      return { statuses: pushes.map(() => 201), serverTime: null };
    },
  };
}

/** The app as its page sees it. As in web/peer/worker/main.ts, answers and events wait, in order, for the writes before them. */
function pageOf(app: App, writes: LateWrites | null): Page {
  if (writes === null) return app;
  let queue: Promise<unknown> = Promise.resolve();
  const whenSaved = <Message>(message: Message): Promise<Message> => {
    const posted = Promise.all([queue, writes.saved()]).then(() => message);
    queue = posted;
    return posted;
  };
  const page: Page = {
    onEvent: nothing,
    request: (name, args) => app.request(name, args).then(whenSaved),
    setVisible: () => app.setVisible(),
  };
  app.onEvent = (event) => void whenSaved(event).then(() => page.onEvent(event));
  return page;
}

/**
 * Without `kill`, the snapshots are complete only if no other app is open. With it, the others run on after the kill, and the last
 * cut has what they leave. The run up to there is the same each time.
 */
export async function recordTap(setting: Setting, kill?: Kill): Promise<readonly Cut[]> {
  const { failingWrite, faults, scene, start, tap, world } = setting;
  const { club } = scene;
  await restoreSnapshot(club, start, SEED);
  const actor = scene.device(tap.by);
  const others = new Map(besideOf(setting).map((device) => [device.name, new App(device)]));
  // The tapped app is the last to open.
  if (others.size > 0) await advance(LOOK_MS);
  const isSlow = faults.includes('slow-disk');
  const writes = isSlow || world === 'browser' ? new LateWrites(actor.folder, isSlow) : null;
  const disk = faults.includes('failed-write') ? new FailingDisk(actor.folder) : null;
  let reconnect = nothing;
  const disconnect = (): void => {
    if (faults.includes('offline')) reconnect = goOffline(actor);
  };
  const app = new App({
    ...actor,
    overrides: (isKilled) => ({
      ...slowPushes(actor, isKilled, () => reconnect !== nothing),
      ...(writes !== null && { openStore: writes.openStore }),
    }),
  });
  if (actor.kind === 'phone') app.shortenWriteDelay();
  const page = pageOf(app, writes);
  const cuts: Cut[] = [];
  const ending = { resolve: nothing, reject: nothing };
  const ended = new Promise((resolve, reject) => void Object.assign(ending, { resolve, reject }));
  let [screen, answer, tappedAt, isOver] = [INITIAL_STATE, undefined as unknown, 0, false];
  let refusal: string | null = null;
  let isPromised = false;
  let isOnScreen = false;

  /** As the composer does it. The first cut after it comes before the delivery. */
  async function tapOnScreen(request: RequestName, args: { group: GroupRef }): Promise<unknown> {
    const worker: Page['request'] = (...call) =>
      isOver ? new Promise(nothing) : page.request(...call);
    const journal = openJournal(actor, { request: worker }, () => cut('journal emptied'));
    const answered = journal.ask(request, args);
    if (tap.isTyped)
      for (const text of ['', 'And then'])
        void journal.ask('saveDraft', { group: args.group, text });
    await Promise.resolve();
    isOnScreen = true;
    cut('screen');
    return answered;
  }

  function trackScreen(): void {
    const last = cuts.at(-1);
    if (last === undefined || isOver) return;
    Object.assign(last, {
      answer,
      refusal,
      isPromised,
      isWarned: last.effect === STILL_FULL && isWarning(screen),
    });
    if (tap.endsMail && faults.includes('offline') && isAlone(screen)) return;
    last.looksDone ||=
      tap.looksDone?.(screen) ?? (answer !== undefined && !isOwing(screen) && !last.isWarned);
  }

  function stop(): void {
    isOver = true;
    app.cutOff();
    ending.resolve();
  }

  function cut(effect: string): void {
    if (isOver) return;
    const ms = elapsedMs() - tappedAt;
    const folder = writes?.copy() ?? copyFolder(actor.folder);
    const snapshot = takeSnapshot(club, new Map(start.devices).set(actor, folder));
    const unseen = { answer, looksDone: false, refusal, isPromised, isWarned: false };
    cuts.push({ effect, ms, snapshot, writes: [...(disk?.writes ?? [])], isOnScreen, ...unseen });
    trackScreen();
    if (kill?.cut !== cuts.length - 1) return;
    if (kill.ms > ms) setTimeout(stop, kill.ms - ms);
    else stop();
  }

  const closeWindow = openWindow(page, (next) => {
    screen = next;
    trackScreen();
  });
  let endWatch: () => void = nothing;
  try {
    let args: unknown;
    if (tap.request !== null) {
      await advance(LOOK_MS);
      args = await Promise.resolve<unknown>(tap.args(new Visit(club, app, others)));
      if (tap.isTyped)
        await app.ask('saveDraft', { group: (args as { group: GroupRef }).group, text: 'Train' });
      disconnect();
      await advance(LOOK_MS);
    } else {
      disconnect();
      answer = null;
    }
    takePushes(club);
    tappedAt = elapsedMs();
    endWatch = watchEffects(actor, cut);
    if (writes !== null) writes.onSaved = cut;
    disk?.begin(failingWrite ?? null, cut);
    cut('tap');
    const { request } = tap;
    if (request !== null && !isOver)
      (isJournalled(tap) ? tapOnScreen : page.request.bind(page))(request, args as never).then(
        (given) => {
          try {
            answer = isOver ? undefined : valueOf(request, given);
          } catch (error) {
            const { message } = error as Error;
            isPromised = PROMISES.some((promise) => message.endsWith(promise));
            if (!isPromised) refusal = message;
          }
          trackScreen();
        },
        ending.reject,
      );
    await drive(Promise.race([ended, sleep(UNDISTURBED_MS)]));
  } finally {
    stop();
    disk?.end();
    endWatch();
    closeWindow();
    await app.kill();
    writes?.end();
    reconnect();
    if (kill !== undefined) await advance(UNDISTURBED_MS);
    for (const other of others.values()) await other.close();
  }
  const last = cuts.at(-1);
  if (kill !== undefined && last !== undefined) {
    await club.server?.stop();
    const own = [...last.snapshot.devices].filter(([device]) => device === actor);
    last.snapshot = takeSnapshot(club, new Map(own));
  }
  return cuts;
}
