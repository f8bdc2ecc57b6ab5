/**
 * Measures the traffic of an app at home whose group works from anywhere, while all other members are off: `npx node
 * e2e/processes/trials/home-traffic.ts [--members 3] [--chats 0] [--minutes 5]` (after `npm run build`; needs root, `ip` and `nft`).
 * `--chats` of those members also have a silent chat of two with its user. It prints each minute's bytes by destination.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { readOptions, wholeNumber } from '../../../scripts/lib/options.mjs';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { AppDriver } from '../../app/electron-app.ts';
import type { SimulatedInternet } from '../internet.ts';
import { udpUsageOf } from '../udp-usage.ts';
import { inLab, startLabGroup, time, until, untilStatus } from './laptops.ts';

/** A global of the window. */
declare const lockstep: LockstepBridge;

const [ADA, FELLOWS] = [1, 2];
const MINUTE_MS = 60_000;
/** A younger letter wakes its chat. */
const SILENT_AFTER_MS = 5 * MINUTE_MS;

const { values } = readOptions({
  options: {
    members: { type: 'string', default: '3' },
    chats: { type: 'string', default: '0' },
    minutes: { type: 'string', default: '5' },
  },
});
const [members, minutes] = [
  wholeNumber('members', values.members),
  wholeNumber('minutes', values.minutes),
];
const chats = Math.min(members, Number(values.chats));

await inLab(['router', 'router'], async ({ internet, open }) => {
  const inLabAda = await open(ADA);
  await startLabGroup(inLabAda);
  await meetFellows(internet, inLabAda);
  await inLabAda.terminate();
  if (chats > 0) await sleep(SILENT_AFTER_MS);
  internet.carry(ADA, 'home');
  const counts = [internet.bytesAtHome(ADA)];
  const byDestination = internet.countByDestination(ADA);
  let before = byDestination();
  const begun = performance.now();
  const ada = await open(ADA);
  await untilStatus('the DHT', [ada], ({ natTraversal }) => natTraversal === 'on');
  for (let minute = 1; minute <= 1 + minutes; minute++) {
    await sleep(begun + minute * MINUTE_MS - performance.now());
    counts.push(internet.bytesAtHome(ADA));
    const bytes = (counts[minute] ?? 0) - (counts[minute - 1] ?? 0);
    const { sockets } = udpUsageOf(ada.pid);
    const after = byDestination();
    const [relays, dht, files] = [
      after.relays - before.relays,
      after.dht - before.dht,
      after.files - before.files,
    ];
    before = after;
    const split = `relays ${kB(relays)}, DHT ${kB(dht)}, file server ${kB(files)}, other ${kB(bytes - relays - dht - files)}`;
    console.log(`minute ${minute}: ${kB(bytes)} (${split}), ${sockets} UDP sockets`);
  }
  const rate = ((counts.at(-1) ?? 0) - (counts[1] ?? 0)) / (minutes * 60);
  console.log(`${members} members, ${chats} chats: ${rate.toFixed(0)} B/s after the first minute`);
  // Silence would be cheap, too, if nobody could reach the app any more.
  internet.carry(FELLOWS, 'home');
  const isFound = ({ peers }: PeerStatus): boolean => peers.some(({ connected }) => connected);
  await withFellows(internet, ada, ['', '1', '0'], () =>
    time({
      'a member starts at home, until it is connected': untilStatus('found', [ada], isFound),
    }),
  );
});

function kB(bytes: number): string {
  return `${(bytes / 1_000).toFixed(1)} kB`;
}

/** Ada says yes, and accepts each chat. The fellows quit once she has their mail keys everywhere. */
async function meetFellows(internet: SimulatedInternet, ada: AppDriver): Promise<void> {
  const link = await ada.page.evaluate(
    async (terms) => {
      const group = (await lockstep.getApp({})).selected ?? '';
      await lockstep.setReach({ group, isAnywhere: true });
      const made = await lockstep.makeInvite({ group, ...terms });
      if (!made.ok) throw new Error(made.error.message);
      return made.value.link ?? '';
    },
    { uses: members, until: Date.now() + DAY_MS },
  );
  await withFellows(internet, ada, [link, String(members), String(chats)], async () => {
    for (let count = 1; count <= members + chats; count++)
      await until(`membership ${count}`, async () => (await acceptAndCount(ada)) >= count);
  });
}

async function withFellows(
  internet: SimulatedInternet,
  ada: AppDriver,
  args: readonly string[],
  work: () => Promise<unknown>,
): Promise<void> {
  const program = fileURLToPath(new URL('fellows.ts', import.meta.url));
  const place = [join(ada.data, '..', 'fellows'), JSON.stringify(internet.servers)];
  const [command = '', ...wrap] = internet.wrapOf(FELLOWS);
  const words = [...wrap, process.execPath, program, ...place, ...args];
  const fellows = spawn(command, words, { stdio: ['pipe', 'inherit', 'inherit'] });
  const ended = once(fellows, 'exit');
  try {
    await work();
  } finally {
    fellows.stdin.end();
    await ended;
  }
}

/** Accepts the waiting chats, and selects the group. Resolves with the memberships of others that mail reaches. */
function acceptAndCount({ page }: AppDriver): Promise<number> {
  return page.evaluate(async () => {
    const { direct, groups } = await lockstep.getApp({});
    for (const { chat } of direct?.invitations ?? [])
      await lockstep.answerChatInvitation({ chat, answer: 'accept' });
    await lockstep.selectGroup({ group: groups.find(({ isDirect }) => !isDirect)?.ref ?? null });
    let count = 0;
    for (const { ref: group } of groups) {
      const status = (await lockstep.getSnapshot({ group }))?.status;
      if (status?.mailbox?.state === 'on')
        count += status.members.length - 1 - status.mailbox.unreachable.length;
    }
    return count;
  });
}
