/**
 * `npx node bench/features/peer.ts`: deleting, links that ask, a block and a passkey's file, each small and large, through the app's requests
 * and the JSON interface. It needs a build. Options: --only delete|ask|passkey, --messages N (the long history), --groups N.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startClubServer } from '../../e2e/processes/fixtures/club-server.ts';
import type { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { relayUrlOf } from '../../shared/mailbox/club-server.ts';
import { personKeyOf } from '../../shared/persons.ts';
import { EDIT, encodeValue, TEXT } from '../../shared/record/record-types.ts';
import { must } from '../../shared/util/assert.ts';
import { inviteLinkOf, startPeer } from '../local-peer.ts';
import { textOf } from '../measure.ts';
import { readBenchOptions } from '../options.ts';
import { type BenchApp, createApp, startGuest, until } from '../people/app.ts';
import { type FillGroup, makeManyGroups, type Population } from '../people/many-groups.ts';
import { scratchFolder } from '../scratch.ts';

/** One link has room for this many waiting requests. */
const REQUESTS_MAX = 100;
const WAIT_MS = 600_000;

const { groups, messages, selected } = readBenchOptions({
  counts: { messages: 100_000, groups: 200 },
  parts: ['delete', 'ask', 'passkey'],
});

function print(what: string, through: string, ...cells: readonly (number | string)[]): void {
  const texts = cells.map((cell) =>
    (typeof cell === 'number' ? cell.toFixed(0) : cell).padStart(9),
  );
  console.log(what.padEnd(48) + through.padEnd(6) + texts.join(''));
}

/** The processor time is the main thread's. */
async function inApp(app: BenchApp, what: string, step: () => unknown): Promise<void> {
  const { cpuMs, longestMs, wallMs } = await app.costOf(step);
  print(what, 'app', wallMs, cpuMs, longestMs);
}

/** The processor time is that of all the peer's threads. */
async function inJson(
  app: BenchApp,
  guest: PeerProcess,
  what: string,
  step: () => unknown,
): Promise<void> {
  const before = guest.processorMs;
  const { wallMs } = await app.costOf(step);
  print(what, 'JSON', wallMs, guest.processorMs - before);
}

async function open(
  population: Population,
  given?: Parameters<typeof createApp>[1],
): Promise<BenchApp> {
  const root = scratchFolder();
  await makeManyGroups(root, population);
  const app = createApp(root, given);
  await app.costOf(() => app.manager.openAll());
  return app;
}

/** Another member's messages, of which a tenth are edits. */
function messagesOf(count: number): FillGroup {
  return (write, members) => {
    const author = must(members[1], 'the group has another member');
    for (let from = 0; from < count; from += 100) {
      const texts = Array.from({ length: 90 }, (_, i) => Buffer.from(textOf(from + i)));
      const edited = write(
        author,
        texts.map((text) => [TEXT, text]),
      ).filter((_, i) => i % 9 === 8);
      write(
        author,
        edited.map((message) => [EDIT, encodeValue(EDIT, { message, text: 'Edited' })]),
      );
    }
  };
}

/** One group with this history, in which the app and a headless peer are admins. */
async function withAdmins(history: number) {
  const app = await open({ people: 1, sizes: [1], chats: 0, fill: messagesOf(history) });
  const session = must(app.manager.list()[0], 'there is a group');
  const peer = must(session.peerHandle, 'it is open').newestInstance;
  const guest = startGuest(await inviteLinkOf(peer, 1));
  const { key } = await guest.event('ready');
  await guest.statusWhere('it votes', ({ voters }) => voters.length === 2, WAIT_MS);
  const group = session.ref;
  const isFinal = (): Promise<void> => until(() => peer.status().pendingCount === 0);
  const isFinalAtGuest = () => guest.statusWhere('final', ({ pending }) => pending === 0, WAIT_MS);
  await app.costOf(() =>
    app.request('setAdmin', { group, who: personKeyOf({ key }), isAdmin: true }),
  );
  const end = (): Promise<unknown> => guest.kill().then(app.quit);
  return { app, guest, group, peer, isFinal, isFinalAtGuest, end };
}

async function deleting(history: number, many: number, fileBytes: number): Promise<void> {
  const { app, end, group, guest, isFinal, isFinalAtGuest, peer } = await withAdmins(history);
  const both = async (
    what: string,
    ofApp: readonly string[],
    ofGuest: readonly string[],
  ): Promise<void> => {
    await app.costOf(isFinalAtGuest);
    await inApp(app, what, async () => {
      await Promise.all(ofApp.map((message) => app.request('deleteMessage', { group, message })));
      await isFinal();
    });
    await inJson(app, guest, what, async () => {
      guest.send(...ofGuest.map((message) => ({ cmd: 'delete', message, ref: message })));
      await guest.until('the answers', () => guest.unanswered.size === 0, WAIT_MS);
      if (!ofGuest.every((message) => guest.accepted.has(message)))
        throw new Error(guest.describe());
      await isFinalAtGuest();
    });
  };
  const own = await peer.messages.sendText({ text: 'Regretted' });
  const guests = await guest.say({ cmd: 'send', text: 'Regretted' });
  await both(`delete an own text among ${history}`, own.ok ? [own.value] : [], [guests]);
  const old = guest.final
    .filter(({ text }) => text?.startsWith('message'))
    .map(({ message }) => message);
  await both(`an admin deletes 1 among ${history}`, old.splice(0, 1), old.splice(0, 1));
  await both(`an admin deletes ${many} among ${history}`, old.splice(0, many), old.splice(0, many));
  const files = [];
  for (const name of ['a.bin', 'b.bin']) {
    const file = join(scratchFolder(), name);
    writeFileSync(file, randomBytes(fileBytes));
    files.push(await guest.say({ cmd: 'send', file }));
  }
  await both(`delete a file of ${fileBytes / 1_000} kB`, files.slice(0, 1), files.slice(1));
  await end();
}

async function asking(): Promise<void> {
  const { app, end, group, guest, isFinal, isFinalAtGuest, peer } = await withAdmins(0);
  const waiting = (): readonly string[] => (peer.status().applicants ?? []).map(({ key }) => key);
  const folders = scratchFolder();
  let id = 1_000;
  /** The applicants run in this process, and close once all requests are recorded. */
  const ask = async (count: number): Promise<void> => {
    const answer = await guest.ask({ cmd: 'invite', uses: 0, hours: 1, asks: true });

    if (answer.event !== 'invite') throw new Error(JSON.stringify(answer));
    const applicants = [];
    for (const last = id + count; id < last; id++) {
      const given = { data: join(folders, `${id}`), id, name: `Applicant ${id}` };
      mkdirSync(given.data);
      applicants.push(await startPeer({ ...given, inviteLink: answer.link }));
    }
    await until(() => waiting().length === count);
    await Promise.all(applicants.map((applicant) => applicant.close()));
  };
  for (const count of [1, 30, REQUESTS_MAX]) {
    await inJson(app, guest, `${count} ask to join`, () => ask(count));
    await inApp(app, `approve all ${count}`, async () => {
      await app.request('answerApplicants', { group, applicants: waiting(), isAccepted: true });
      await isFinal();
    });
    await app.costOf(() => ask(count));
    await inJson(app, guest, `approve all ${count}`, async () => {
      guest.send(...waiting().map((request) => ({ cmd: 'admit', request })));
      await until(() => waiting().length === 0);
      await isFinalAtGuest();
    });
  }
  await end();
}

/** The JSON interface has neither blocks nor passkeys. */
async function passkeyAndBlock(count: number): Promise<void> {
  const server = await startClubServer(scratchFolder());
  process.once('exit', () => server.peer.signal('SIGKILL'));
  const { group: club } = await server.peer.event('ready');
  const [allowed, logger] = [[relayUrlOf(server)], createLogger({ level: 'silent' })];
  const app = await open(
    { people: 50, sizes: Array.from({ length: count - 1 }, () => 3), chats: 0 },
    {
      mailServerProvider: new MailServerProvider({ candidates: allowed, allowed, logger }),
      homeServer: { origin: server.origin, isOwnGroup: (origin) => origin === club },
    },
  );
  const first = must(app.manager.list()[0], 'there is a group');
  const passkey = () => app.user.view().recovery?.passkey;
  const form = { id: null, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', code: '' };
  await app.request('joinGroup', { ...form, inviteLink: await server.peer.invite() });
  await app.costOf(() => until(() => passkey() !== undefined));
  const output = new Uint8Array(randomBytes(32));
  await inApp(app, `set up a passkey for ${count} groups`, async () => {
    await app.request('setUpPasskey', { output, isBackupEligible: true });
    await until(() => passkey()?.state === 'on');
  });
  await inApp(app, `read its file`, () => app.request('readPasskeyFile', { output }));
  const other = first.lastStatus?.members.find(({ name }) => name.startsWith('Person'));
  const who = personKeyOf(must(other, 'it has another member'));
  await inApp(app, `block with ${count} groups`, () =>
    app.request('block', { group: first.ref, who }),
  );
  await app.quit();
  await server.peer.kill();
}

print('', '', 'wall ms', 'CPU ms', 'longest');
if (selected('delete')) {
  await deleting(1_000, 100, 100_000);
  await deleting(messages, 1_000, 20_000_000);
}
if (selected('ask')) await asking();
if (selected('passkey')) for (const count of [2, groups]) await passkeyAndBlock(count);
