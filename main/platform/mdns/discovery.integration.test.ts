/**
 * What local discovery reveals to members, and what it hides from others. The first tests use a fake network with
 * chosen addresses; the last ones use loopback.
 */
import { once } from 'node:events';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { has } from '../testing/needs.ts';
import { must } from '../../../shared/util/assert.ts';
import { createLogger } from '../logger.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { createTlsServer, TlsTransport } from '../network/tls-transport.ts';
import { INVITE_REQUEST_PROTOCOL } from '../network/invite-request.ts';
import { requestInvite } from '../network/request-invite.ts';
import { MdnsDiscovery } from './discovery.ts';
import { FakeMulticastNetwork } from './testing/fake-network.ts';
import {
  type BeaconAnswer,
  decodeDiscoveryMessages,
  encodeDiscoveryMessage,
} from './service-records.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { createCertificate } from '../network/certificate.ts';

const logger = createLogger({ level: 'silent' });
const opened: MdnsDiscovery[] = [];

/** A machine on loopback, or with this address in a fake network. */
function open(air?: FakeMulticastNetwork, host = ''): MdnsDiscovery {
  const options = { logger, broadcast: '127.255.255.255', changed: () => undefined };
  const nearby = new MdnsDiscovery(options, air?.opener(host));
  opened.push(nearby);
  return nearby;
}

afterEach(() => {
  for (const nearby of opened.splice(0)) nearby.close();
});

/** Looks for members of the group, and collects their addresses. */
function seek(nearby: MdnsDiscovery, group: Uint8Array, port: number): string[] {
  const places: string[] = [];
  nearby.seek({ groupId: group, port, found: (place) => places.push(place) });
  return places;
}

function answersIn(air: FakeMulticastNetwork): BeaconAnswer[] {
  return air.payload
    .flatMap(({ datagram }) => decodeDiscoveryMessages(datagram))
    .filter((word) => word.kind === 'answer');
}

describe('members', () => {
  test('find each other in either order of arrival, and nobody else', async () => {
    const air = new FakeMulticastNetwork();
    const [ours, other] = [secureRandomBytes(16), secureRandomBytes(16)];
    const ann = seek(open(air, '10.0.0.1'), ours, 6001);
    await vi.waitFor(() => expect(air.payload).not.toEqual([]));
    const stranger = seek(open(air, '10.0.0.3'), other, 6003);
    const ben = seek(open(air, '10.0.0.2'), ours, 6002);
    await vi.waitFor(() => {
      expect(ann).toEqual(['10.0.0.2:6002']);
      expect(ben).toEqual(['10.0.0.1:6001']);
    });
    expect(stranger).toEqual([]);
  });

  test('ignore beacons that are replayed from another network', async () => {
    const [home, cafe] = [new FakeMulticastNetwork(), new FakeMulticastNetwork()];
    const group = secureRandomBytes(16);
    seek(open(home, '10.0.0.1'), group, 6001);
    const found = seek(open(home, '10.0.0.2'), group, 6002);
    await vi.waitFor(() => expect(found).toEqual(['10.0.0.1:6001']));

    const ben = seek(open(cafe, '10.0.0.2'), group, 6002);
    await vi.waitFor(() => expect(cafe.payload).not.toEqual([]));
    for (const { datagram, from } of home.payload) {
      cafe.say(datagram, from);
      cafe.say(datagram, '10.0.0.66');
    }
    seek(open(cafe, '10.0.0.5'), group, 6005);
    await vi.waitFor(() => expect(ben).toEqual(['10.0.0.5:6005']));
  });

  test('ignore a member’s answer that another host forwards as its own', async () => {
    const air = new FakeMulticastNetwork();
    const group = secureRandomBytes(16);
    air.opener('10.0.0.66')({
      ready: () => undefined,
      received: (datagram) => air.say(datagram, '10.0.0.66'),
    });
    const ann = seek(open(air, '10.0.0.1'), group, 6001);
    const ben = seek(open(air, '10.0.0.2'), group, 6002);
    await vi.waitFor(() => expect([...ann, ...ben]).toEqual(['10.0.0.2:6002', '10.0.0.1:6001']));
    expect(air.payload.filter(({ from }) => from === '10.0.0.66')).not.toEqual([]);
  });

  test('answer an outsider with unlinkable entries that hide the number of their groups', async () => {
    const air = new FakeMulticastNetwork();
    const group = secureRandomBytes(16);
    seek(open(air, '10.0.0.1'), group, 6001);
    const ben = open(air, '10.0.0.2');
    for (const [index, each] of [group, secureRandomBytes(16), secureRandomBytes(16)].entries()) {
      seek(ben, each, 6002 + index);
    }
    seek(open(air, '10.0.0.3'), secureRandomBytes(16), 6001);
    const number = secureRandomBytes(16);
    const question = encodeDiscoveryMessage({ kind: 'question', number });
    air.say(question, '10.0.0.66');
    air.say(question, '10.0.0.66');
    const isForHim = ({ to }: BeaconAnswer): boolean => Buffer.compare(to, number) === 0;
    await vi.waitFor(() => expect(answersIn(air).filter(isForHim)).toHaveLength(6));
    const answers = answersIn(air).filter(isForHim);
    const { length } = must(answers[0], 'there are six').entries;
    expect(answers.map(({ entries }) => entries.length)).toEqual(answers.map(() => length));
    // Two equal bytes in two entries may be chance; four equal bytes would link them.
    const parts = answers.flatMap(({ entries, number: own }) =>
      [own, ...entries].flatMap((entry) => [0, 4, 8, 12].map((at) => hex(entry, at))),
    );
    expect(new Set(parts).size).toBe(parts.length);
  });
});

function hex(bytes: Uint8Array, at: number): string {
  return Buffer.from(bytes.subarray(at, at + 4)).toString('hex');
}

describe('a visible group', () => {
  const decide = () => err('closed');
  const namesSeenBy = (nearby: MdnsDiscovery): string[] => nearby.groups().map(({ name }) => name);

  test('is still seen when another group of the same member has closed, and in another network', async () => {
    const [home, cafe] = [new FakeMulticastNetwork(), new FakeMulticastNetwork()];
    const member = open(home, '10.0.0.1');
    const end = member.seek({ groupId: secureRandomBytes(16), port: 6001, found: () => undefined });
    await member.show('Lake weekend', decide);
    end();
    const newcomer = open(home, '10.0.0.2');
    await vi.waitFor(() => expect(namesSeenBy(newcomer)).toEqual(['Lake weekend']));

    home.moveTo(cafe);
    expect(namesSeenBy(newcomer)).toEqual([]);
    await vi.waitFor(() => expect(namesSeenBy(newcomer)).toEqual(['Lake weekend']));
  });

  test('is seen during a flood of fake groups from another host', async () => {
    const air = new FakeMulticastNetwork();
    const newcomer = open(air, '10.0.0.2');
    for (let index = 0; index < 500; index++) {
      const id = index.toString(16).padStart(16, '0');
      air.say(
        encodeDiscoveryMessage({ kind: 'group', id, name: 'Win a prize', port: 80 }),
        '10.0.0.66',
      );
    }
    await open(air, '10.0.0.1').show('Lake weekend', decide);
    await vi.waitFor(() => expect(namesSeenBy(newcomer)).toContain('Lake weekend'));
    expect(newcomer.groups().length).toBeLessThan(20);
  });

  test('has its long name truncated between emoji, never inside one', async () => {
    const air = new FakeMulticastNetwork();
    const newcomer = open(air, '10.0.0.2');
    await open(air, '10.0.0.1').show('👩‍🚀'.repeat(40), decide);
    await vi.waitFor(() => expect(namesSeenBy(newcomer)).toEqual(['👩‍🚀'.repeat(18)]));
  });
});

describe.runIf(has('broadcast on loopback'))('on loopback', () => {
  test('members of a group find each other, and nobody else', async () => {
    const [ours, other] = [secureRandomBytes(16), secureRandomBytes(16)];
    const ann = seek(open(), ours, 6001);
    const ben = seek(open(), ours, 6002);
    const stranger = seek(open(), other, 6003);
    await vi.waitFor(() => {
      expect(ann).toEqual(['127.0.0.1:6002']);
      expect(ben).toEqual(['127.0.0.1:6001']);
    }, 10_000);
    expect(stranger).toEqual([]);
  });

  test('a visible group is listed, invites those whom a member accepts, and disappears when it is hidden', async () => {
    const [member, stranger] = [open(), open()];
    const asked: { name: string; number: string }[] = [];
    const { hide, place } = await showTo(stranger, member, (requester) => {
      asked.push(requester);
      return ok(
        Promise.resolve(requester.name === 'Cleo' ? ok('lockstep://join?x') : err('declined')),
      );
    });
    const numbers: string[] = [];
    const ask = (name: string) => {
      const { signal } = new AbortController();
      const shown = (number: string): void => void numbers.push(number);
      return requestInvite(place, name, { shown, signal });
    };
    expect(await ask('Cleo')).toEqual({ ok: true, value: 'lockstep://join?x' });
    expect(await ask('Mallory')).toEqual({ ok: false, error: 'declined' });
    expect(asked.map(({ name }) => name)).toEqual(['Cleo', 'Mallory']);
    expect(asked.map(({ number }) => number)).toEqual(numbers);
    hide();
    await vi.waitFor(() => {
      expect(stranger.groups().filter((group) => group.place.port === place.port)).toEqual([]);
    }, 10_000);
  });

  test('the requester learns the number only once the member’s screen shows it', async () => {
    const [member, stranger] = [open(), open()];
    const asked: string[] = [];
    const { place } = await showTo(stranger, member, ({ gone, name }) => {
      asked.push(name);
      return ok(gone.then(() => err('unanswered')));
    });
    const dialled = await new TlsTransport().dialOffering(
      place,
      [INVITE_REQUEST_PROTOCOL],
      0,
      () => true,
    );
    if (!dialled.ok) throw new Error(dialled.error.why);
    const { stream } = dialled.value;
    let heard = '';
    stream.on('data', (bytes: Uint8Array) => {
      heard += Buffer.from(bytes).toString();
    });
    stream.write(`${JSON.stringify({ part: '00'.repeat(16), name: 'Mallory' })}\n`);
    // With the member's nonce an attacker could compute the number, and retry until it is the one needed.
    await vi.waitFor(() => expect(heard).toContain('"part"'));
    expect(asked).toEqual(['Mallory']);
    stream.destroy();
  });
});

/** Makes a group visible, and waits until the outsider sees it. Other tests may announce theirs at the same time. */
async function showTo(
  stranger: MdnsDiscovery,
  member: MdnsDiscovery,
  decide: Parameters<MdnsDiscovery['show']>[1],
): Promise<{ hide: () => void; place: { host: string; port: number } }> {
  const name = `Lake weekend ${Buffer.from(secureRandomBytes(4)).toString('hex')}`;
  const hide = await member.show(name, decide);
  const place = await vi.waitFor(() => {
    const group = stranger.groups().find((each) => each.name === name);
    return must(group, 'it is seen').place;
  }, 10_000);
  return { hide, place };
}

test('a member whose nonce does not match its commitment is rejected', async () => {
  const lines = [{ fixed: '00'.repeat(32) }, { part: '00'.repeat(16) }, { link: 'x' }];
  const [commitment, ...rest] = lines.map((line) => `${JSON.stringify(line)}\n`);
  const server = createTlsServer(createCertificate(), [INVITE_REQUEST_PROTOCOL]);
  const asked = vi.fn<() => void>();
  server.on('secureConnection', (stream) => {
    stream.on('error', () => undefined).write(commitment);
    stream.once('data', asked).once('data', () => stream.end(rest.join('')));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const shown = vi.fn<(number: string) => void>();
  const { signal } = new AbortController();
  const place = { host: '127.0.0.1', port: server.address().port };
  const answer = await requestInvite(place, 'Cleo', { shown, signal });
  await once(server.close(), 'close');
  expect(asked).toHaveBeenCalled();
  expect([answer, shown.mock.calls]).toEqual([err('unreachable'), []]);
});
