/**
 * `npx node bench/people/run.ts`: an app with 40 groups and 500 people, without its window. Times a change of the profile's name until every
 * group has stored it, and the list of people. Options: --groups N, --people N, --runs N.
 */
import { loadavg } from 'node:os';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { assembleGroups } from '../../main/user/assemble.ts';
import { Notifier } from '../../main/groups/notifier.ts';
import { SuspendablePeers } from '../../main/groups/peer-handle/suspendable-peer.ts';
import { openSettingsStore } from '../../main/groups/settings/settings-store.ts';
import { localViews } from '../../main/groups/testing/local-views.ts';
import { allActiveMemberships } from '../../main/user/common/active-membership.ts';
import { openPeer } from '../../main/peer/assembly/peer.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { DESKTOP_CAPABILITIES } from '../../shared/ipc/capabilities.ts';
import type { MemberDevice } from '../../shared/model.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { ok } from '../../shared/util/result.ts';
import { makeManyGroups } from './many-groups.ts';
import { percentilesOf } from '../measure.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';

/** The other members of the first group, and of each further one. */
const [CLUB_SIZE, GROUP_SIZE] = [149, 30];
/** Between two runs, so that the app finishes what the last one has left. */
const PAUSE_MS = 2_000;

const { groups, people, runs } = readBenchOptions({ counts: { groups: 40, people: 500, runs: 9 } });
const sizes = Array.from({ length: groups }, (_, i) =>
  Math.min(people, i === 0 ? CLUB_SIZE : GROUP_SIZE),
);
const memberships = sizes.reduce((sum, size) => sum + size, 0);
const root = scratchFolder();
await makeManyGroups(root, people, sizes);

const nothing = (): null => null;
const logger = createLogger({ level: 'silent' });
const settingsStore = openSettingsStore(root, logger);
// Keeps a benchmark's invites out of the user's key store.
const inviteStore = { put: async () => ok(null), newest: async () => [] };
const { manager, user } = assembleGroups({
  openPeerHandle: new SuspendablePeers((options, onEvent) =>
    openPeer({ ...options, inviteStore }, onEvent),
  ).openPeerHandle,
  settingsStore,
  logger,
  site: nothing,
  views: localViews,
  notifier: new Notifier({
    settings: () => settingsStore.settings(),
    isFocused: () => true,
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
});
const requests = user.people;

/** Waits until the user's own entry is like this in every group, and nothing is pending. */
async function untilEverywhere(isReady: (self: MemberDevice) => boolean): Promise<void> {
  const isDone = ({ status }: ReturnType<typeof allActiveMemberships>[number]): boolean => {
    const self = selfMemberOf(status);
    return self !== null && isReady(self) && status.pendingCount === 0;
  };
  while (allActiveMemberships(manager).filter(isDone).length < groups) await setTimeout(500);
  await setTimeout(PAUSE_MS);
}

/** Prints the median and the slowest run. The processor time is that of all threads, and depends less on the machine's load. */
async function measure(
  what: string,
  work: (run: number) => Promise<void>,
  after: (run: number) => Promise<void>,
): Promise<void> {
  const [wall, processor]: [number[], number[]] = [[], []];
  for (let run = 0; run < runs; run++) {
    const [begun, used] = [performance.now(), process.cpuUsage()];
    await work(run);
    wall.push(performance.now() - begun);
    const { system, user: own } = process.cpuUsage(used);
    processor.push((system + own) / 1_000);
    await after(run);
  }
  const [wallText, processorText] = [wall, processor].map(
    (sample) => `${percentilesOf(sample).p50.toFixed(0)} / ${Math.max(...sample).toFixed(0)} ms`,
  );
  console.log(`${what.padEnd(16)} ${wallText}, of processor time ${processorText}`);
}

await manager.openAll();
await untilEverywhere(({ deviceId }) => groups === 1 || deviceId !== undefined);
console.log(
  `${groups} groups, ${people} people, ${memberships} memberships; median / slowest of ${runs}`,
);
await measure(
  'getContacts',
  async () => {
    // The window gets a copy.
    const contacts = structuredClone(await requests.getContacts({ to: null }));
    const listed = contacts.flatMap((contact) => contact.memberships).length;
    if (contacts.length !== Math.min(people, memberships) || listed !== memberships)
      throw new Error(`${contacts.length} people are listed, with ${listed} memberships`);
  },
  () => setImmediate(),
);
await measure(
  'setProfileName',
  async (run) => {
    const outcome = await requests.setProfileName({ name: `Ada ${run}` });
    if (!outcome.ok) throw new Error(outcome.error.message);
  },
  (run) => untilEverywhere(({ name }) => name === `Ada ${run}`),
);
console.log(`load average ${loadavg()[0]?.toFixed(1)}`);
await manager.shutDown();
