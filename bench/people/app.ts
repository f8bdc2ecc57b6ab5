/** The app in the benchmark's own process, with a window's controller but no renderer, and what a step costs its main thread. */
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { serialize } from 'node:v8';
import { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { Notifier } from '../../main/groups/notifier.ts';
import { SuspendablePeers } from '../../main/groups/peer-handle/suspendable-peer.ts';
import { openSettingsStore } from '../../main/groups/settings/settings-store.ts';
import { openSession } from '../../main/groups/testing/group-fixture.ts';
import { openPeer } from '../../main/peer/assembly/peer.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { assembleGroups } from '../../main/user/assemble.ts';
import { answerRequest } from '../../main/user/window/request-router.ts';
import { ViewClient } from '../../main/view/view-client.ts';
import { DESKTOP_CAPABILITIES } from '../../shared/ipc/capabilities.ts';
import type { Args, RequestName, ResponseTo } from '../../shared/ipc/requests.ts';
import { ok } from '../../shared/util/result.ts';
import { scratchFolder } from '../scratch.ts';

/** The event loop counts as quiet once it has been active for less than this share of a span. The span outlasts the app's delays. */
const QUIET = { spanMs: 1_200, utilization: 0.5 };
const PROBE_MS = 10;

export interface StepCost {
  /** Until the step's own promise has settled. */
  readonly wallMs: number;
  /** The main thread's processor time until it is quiet again. It depends little on the machine's load. */
  readonly cpuMs: number;
  /** The most processor time between two timers: one turn of the event loop, and so at least its longest task. */
  readonly longestMs: number;
  /** Of the events to the window. */
  readonly bytes: number;
}

export type BenchApp = ReturnType<typeof createApp>;

/** Its groups are not open yet. */
export function createApp(root: string, given: Partial<Parameters<typeof assembleGroups>[0]> = {}) {
  const nothing = (): null => null;
  const logger = createLogger({ level: 'silent' });
  const settingsStore = openSettingsStore(root, logger);
  // Keeps a benchmark's invites out of the user's key store.
  const inviteStore = { put: async () => ok(null), newest: async () => [] };
  const views = new ViewClient(logger);
  const mailbox = given.mailServerProvider;
  const { drafts, manager, user } = assembleGroups({
    openPeerHandle: new SuspendablePeers((options, onEvent) =>
      openPeer({ ...options, inviteStore, ...(mailbox && { mailbox }) }, onEvent),
    ).openPeerHandle,
    settingsStore,
    logger,
    site: nothing,
    views,
    notifier: new Notifier({
      settings: () => settingsStore.settings(),
      isFocused: () => false,
      isSelected: () => false,
      show: nothing,
      hide: nothing,
    }),
    forgetInvite: () => Promise.resolve(),
    kind: 'computer',
    defaultName: 'Ada',
    host: '127.0.0.1',
    capabilities: DESKTOP_CAPABILITIES,
    pages: null,
    ...given,
  });
  let sent = 0;
  const send = (event: unknown): void => void (sent += serialize(event).length);
  const window = openSession(manager, settingsStore, { drafts, user, send });

  async function costOf(step: () => unknown): Promise<StepCost> {
    const [begun, cpuBefore, sentBefore] = [performance.now(), threadMs(), sent];
    let [last, longestMs] = [cpuBefore, 0];
    const probe = setInterval(() => {
      longestMs = Math.max(longestMs, threadMs() - last);
      last = threadMs();
    }, PROBE_MS);
    await step();
    const wallMs = performance.now() - begun;
    let span;
    do {
      span = performance.eventLoopUtilization();
      await setTimeout(QUIET.spanMs);
    } while (performance.eventLoopUtilization(span).utilization > QUIET.utilization);
    clearInterval(probe);
    return { wallMs, cpuMs: threadMs() - cpuBefore, longestMs, bytes: sent - sentBefore };
  }

  /** Answers as to the window. Throws a refusal. */
  async function request<Name extends RequestName>(name: Name, args: Args<Name>) {
    const handlers = { groups: manager, user, controller: window, system: {} as never };
    const answer = (await answerRequest({ name, args }, handlers, logger)) as ResponseTo<Name>;
    if ((answer as { ok?: boolean } | null)?.ok === false) throw new Error(JSON.stringify(answer));
    return answer;
  }

  async function quit(): Promise<void> {
    await manager.shutDown();
    settingsStore.flush();
    await views.close();
  }

  return { manager, user, costOf, request, quit };
}

function threadMs(): number {
  const { system, user } = process.threadCpuUsage();
  return (system + user) / 1_000;
}

export async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await setTimeout(20);
}

/** A headless peer that joins with this link. It ends with the benchmark. */
export function startGuest(link: string): PeerProcess {
  const home = scratchFolder();
  const args = ['--json', '--data', join(home, 'data'), '--host', '127.0.0.1', '--port', '0'];
  const guest = new PeerProcess({ home, args: [...args, '--id', '900', '--invite', link] });
  process.once('exit', () => guest.signal('SIGKILL'));
  return guest;
}
