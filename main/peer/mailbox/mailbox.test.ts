/** The mailbox between real peers in this process that are never online together, over two test relays. */
import { expect, onTestFinished, test } from 'vitest';
import { payloadOf } from '../../../shared/record/payload.ts';
import { startTestRelay } from '../../platform/test-relay/test-relay.ts';
import type { PeerOptions } from '../node/peer-options.ts';
import { openPeer, type Peer } from '../node/peer.ts';
import {
  linkOf,
  NO_INVITES,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../node/testing/peers.ts';
import { createRelayPool } from './nostr/pool.ts';

async function world() {
  const relays = await Promise.all([startTestRelay(), startTestRelay()]);
  onTestFinished(async () => void (await Promise.all(relays.map((relay) => relay.close()))));
  const urls = relays.map(({ url }) => url);
  const person = (id: number, name: string) => {
    const data = temporaryFolder();
    return async (given: Partial<PeerOptions> = {}) => {
      const pool = createRelayPool({ allowed: urls, log: SILENT });
      const mailbox = { relays: () => Promise.resolve(pool), choose: urls };
      const place = {
        id,
        name,
        data,
        host: '127.0.0.1',
        port: 0,
        seeds: [],
        invite: null,
        code: null,
      };
      const options = { ...place, inviteStore: NO_INVITES, log: SILENT, mailbox, ...given };
      const peer = valueOf(await openPeer(options, () => undefined));
      onTestFinished(() => peer.close().then(() => pool.close()));
      return peer;
    };
  };
  return { relays, person };
}

async function finalTexts(peer: Peer) {
  const entries = await peer.history.entries(1, 1_000);
  return entries.flatMap(({ body, kind, seq }) => {
    const payload = kind === 'message' ? payloadOf(body) : null;
    return payload?.kind === 'text' ? [[seq, payload.text]] : [];
  });
}

function pendingTexts(peer: Peer) {
  return peer.history.pending().flatMap(({ said }) => (said.kind === 'text' ? [said.text] : []));
}

/** Quits once everything is on the relays. */
async function quit(peer: Peer) {
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.status().mailbox?.unposted).toBe(0);
  });
  await peer.leave();
}

async function joinByMail(
  host: (given?: Partial<PeerOptions>) => Promise<Peer>,
  guest: typeof host,
  before: readonly string[],
) {
  let ada = await host();
  for (const text of before) void ada.messages.sendMessage(text);
  const invite = await linkOf(ada);
  await quit(ada);
  let ben = await guest({ invite });
  await until(() =>
    expect(ben.status().mailbox).toMatchObject({ state: 'joining', isRequestPosted: true }),
  );
  await ben.leave();
  ada = await host();
  await until(() => expect(ada.status().members.map(({ name }) => name)).toContain('Ben'));
  await quit(ada);
  ben = await guest({ invite });
  await until(() => expect(ben.status().mailbox?.state).toBe('on'));
  return ben;
}

test('a pair that never meets joins, talks, and sees the same final numbers', async () => {
  const { person } = await world();
  const [startAda, startBen] = [person(2, 'Ada'), person(1, 'Ben')];
  let ben = await joinByMail(startAda, startBen, ['before']);
  await until(async () =>
    expect((await finalTexts(ben)).map(([, text]) => text)).toEqual(['before']),
  );
  const hello = valueOf(await ben.messages.sendMessage('hello'));
  const adaKey = ben.status().members.find(({ name }) => name === 'Ada')?.key;
  await until(() =>
    expect(ben.mailbox.deliveries()).toContainEqual({
      message: hello,
      leftFor: [adaKey],
      deliveredTo: [],
    }),
  );
  await ben.leave();

  const ada = await startAda();
  await until(async () => expect(await finalTexts(ada)).toHaveLength(2));
  valueOf(await ada.messages.sendMessage('x'.repeat(60_000)));
  await until(async () => expect(await finalTexts(ada)).toHaveLength(3));
  const numbered = await finalTexts(ada);
  await quit(ada);

  ben = await startBen();
  await until(async () => expect(await finalTexts(ben)).toEqual(numbered));
  await until(() =>
    expect(ben.mailbox.deliveries()).toContainEqual({
      message: hello,
      leftFor: [],
      deliveredTo: [adaKey],
    }),
  );
});

test('a joining peer without the history reads the newest messages and writes, also after a restart', async () => {
  const { person } = await world();
  const [startAda, startBen] = [person(2, 'Ada'), person(1, 'Ben')];
  const history = Array.from({ length: 300 }, (_, i) => `${i} ${'x'.repeat(200)}`);
  let ben = await joinByMail(startAda, startBen, history);
  await until(() => expect(pendingTexts(ben)).toContain(history.at(-1)));
  expect(ben.status().commit).toBe(0);
  valueOf(await ben.messages.sendMessage('hello'));
  await quit(ben);

  const ada = await startAda();
  await until(async () => expect((await finalTexts(ada)).at(-1)?.[1]).toBe('hello'));
  valueOf(await ada.messages.sendMessage('welcome'));
  await quit(ada);

  ben = await startBen();
  await until(() =>
    expect(pendingTexts(ben)).toEqual(expect.arrayContaining(['welcome', 'hello', history.at(-1)])),
  );
});
