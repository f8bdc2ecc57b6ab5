/** Dials, handshakes and invite requests on a slow or broken network. TLS is real; sockets, name lookups and time are simulated. */
import { Duplex } from 'node:stream';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import { createGroup } from '../../peer/keys/group-id.ts';
import { founder } from '../../peer/keys/testing/groups.ts';
import { ConnectionManager } from '../../peer/network/connection-manager.ts';
import { TestPeer } from '../../peer/network/connections.acceptance.ts';
import { InviteRequests } from '../../peer/network/invite-requests.ts';
import { createCertificate } from './certificate.ts';
import { answerInviteRequest, INVITE_REQUEST_PROTOCOL } from './invite-request.ts';
import { requestInvite } from './request-invite.ts';
import { bindingOf, createTlsServer, TlsTransport } from './tls-transport.ts';

const HOST = '192.0.2.20';
const group = createGroup(founder.publicKey);
const certificate = createCertificate();

/** Only {@link HOST} answers: with `accept`, or by refusing if that is null. A connection that was cut stays so. */
let net;
const closing: (() => unknown)[] = [];

vi.mock('node:net', async (original) => ({
  ...(await original<typeof import('node:net')>()),
  connect: ({ host }) => {
    const isCut = net.isDown || host !== HOST;
    const wire = { isCut, ends: [] };
    const carry = (arrive) => setTimeout(() => wire.isCut || arrive(), net.roundTripMs / 2);
    wire.ends = [1, 0].map((other) =>
      new Duplex({
        read: () => undefined,
        write(bytes, _encoding, done) {
          carry(() => wire.ends[other].push(bytes));
          done();
        },
        final(done) {
          carry(() => wire.ends[other].push(null));
          done();
        },
        destroy(error, done) {
          carry(() => wire.ends[other].destroy());
          done(error);
        },
      }).on('error', () => undefined),
    );
    const [near, far] = wire.ends;
    net.wires.push(wire);
    setTimeout(() => {
      if (wire.isCut || near.destroyed) return;
      if (net.accept === null) near.destroy(Object.assign(new Error(), { code: 'ECONNREFUSED' }));
      else {
        net.accept(far);
        near.emit('connect');
      }
    }, net.roundTripMs);
    return near;
  },
}));

vi.mock('node:dns/promises', () => ({
  lookup: () => {
    net.lookups++;
    const found = [{ address: HOST }, { address: '2001:db8::1' }];
    return new Promise((resolve) => setTimeout(resolve, net.lookupMs, found));
  },
}));

beforeEach(() => {
  const timers = ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] as const;
  vi.useFakeTimers({ toFake: [...timers, 'performance'] });
  net = { roundTripMs: 0, lookupMs: 0, lookups: 0, isDown: false, accept: null, wires: [] };
});

afterEach(async () => {
  const closed = Promise.all(closing.splice(0).map((close) => close()));
  for (const { ends } of net.wires) for (const end of ends) end.destroy();
  await pass(1_000);
  await closed;
  vi.useRealTimers();
});

/** Lets this much time pass, or less if `isDone` becomes true. TLS needs real turns of the event loop in between. */
async function pass(ms: number, isDone = (): boolean => false): Promise<void> {
  for (let passed = 0; passed < ms && !isDone(); passed += 100) {
    await vi.advanceTimersByTimeAsync(100);
    await new Promise(setImmediate);
  }
}

function serve(onChannel): void {
  const server = createTlsServer(certificate, [INVITE_REQUEST_PROTOCOL]);
  server.on('secureConnection', (stream) => {
    stream.on('error', () => undefined);
    onChannel({
      stream,
      binding: bindingOf(stream),
      address: '',
      route: () => ({ kind: 'direct' }),
    });
  });
  net.accept = (socket) => server.emit('connection', socket);
}

describe('a connection', () => {
  async function start(id: number, { isAtHost = false, ...options } = {}): Promise<TestPeer> {
    const transport = Object.assign(new TlsTransport(), {
      listen: (at, owner) => {
        if (isAtHost) serve((channel) => owner.accepted(channel, { release: () => undefined }));
        return Promise.resolve(ok({ ...at, address: `${HOST}:6001` }));
      },
    });
    const create = (deps) => new ConnectionManager(deps, transport);
    const peer = new TestPeer(create, { id, group, ...options });
    closing.push(() => peer.links.close());
    return peer.listen();
  }

  const openCount = (): number => net.wires.filter(({ ends }) => !ends[0].destroyed).length;

  test.each([
    [1_100, 1, 'guest'],
    [3_000, 1, 'guest'],
    [3_000, 3, 'guest'],
    [3_000, 1, 'member'],
    [3_000, 3, 'member'],
  ])('with a round trip of %i ms is made by id %i as a %s, and lasts', async (ms, id, role) => {
    net.roundTripMs = ms;
    const judge = () => new Promise((admit) => setTimeout(admit, 2_000, null));
    const member = await start(2, { isAtHost: true, judge });
    const keys = () => Promise.resolve([group.id]);
    const caller = await start(id, role === 'guest' ? { group: null, keys } : {});
    if (role === 'guest') caller.links.addSeed(member.address);
    else caller.links.setAddresses([member.member]);
    await pass(6 * ms + 2_000);
    expect([member.up, caller.up]).toEqual([[id], [2]]);
    await pass(30_000);
    expect([member.count('down'), caller.count('down'), openCount()]).toEqual([0, 0, 1]);
  });

  test('is made to a name that takes long to look up, and whose last address is dead', async () => {
    Object.assign(net, { roundTripMs: 3_000, lookupMs: 15_000 });
    await start(2, { isAtHost: true });
    const caller = await start(1);
    caller.links.addSeed('ada.example:6001');
    await pass(14_000);
    expect([net.lookups, caller.count('unreachable')]).toEqual([1, 1]);
    await pass(20_000);
    expect(caller.up).toEqual([2]);
  });

  test('to a silent address is reported after 1.5 s, and redialled while one attempt goes on', async () => {
    net.isDown = true;
    await start(2, { isAtHost: true });
    const caller = await start(1);
    caller.links.addSeed(`${HOST}:6001`);
    await pass(1_600);
    expect(caller.count('unreachable')).toBe(1);
    await pass(30_000, () => openCount() > 2);
    expect(openCount()).toBeLessThanOrEqual(2);
    net.isDown = false;
    await pass(4_000);
    expect(caller.up).toEqual([2]);
  });

  test('that macOS forbids is reported as such to a joining peer', async () => {
    const dial = vi.spyOn(TlsTransport.prototype, 'dial');
    dial.mockResolvedValue(err({ kind: 'kept-away', why: 'EHOSTUNREACH' }));
    closing.push(() => dial.mockRestore());
    const caller = await start(1, { group: null });
    caller.links.addSeed(`${HOST}:6001`);
    await pass(200);
    expect(caller.notes).toMatchObject([{ kind: 'unreachable', cause: 'kept-away' }]);
  });

  test('of a stranger that trickles bytes is closed after 10 s', async () => {
    await start(2, { isAtHost: true });
    const dialling = new TlsTransport().dial({ host: HOST, port: 6001 });
    await pass(500);
    const { stream } = (await dialling).value;
    stream.resume().write(Uint8Array.of(0, 0, 7, 0));
    for (let second = 0; second < 9; second++) {
      stream.write(Uint8Array.of(1));
      await pass(1_000);
    }
    expect(stream.destroyed).toBe(false);
    await pass(1_500);
    expect(stream.destroyed).toBe(true);
  });
});

describe('an invite request', () => {
  function startMember(): InviteRequests<null> {
    const nothing = (): void => undefined;
    const inviteTo = () => Promise.resolve('link');
    const list = new InviteRequests<null>(
      { audienceOf: () => 'local', inviteTo, onAdded: nothing, onRemoved: nothing },
      () => performance.now(),
    );
    const from = { host: '192.0.2.10', isLocal: true };
    serve((channel) => answerInviteRequest(channel, from, (guest) => list.handle(null, guest)));
    return list;
  }

  function ask(isVisibleGroup = false) {
    const guest = { number: null, answer: null, abort: new AbortController() };
    void requestInvite({ host: HOST, port: 6001 }, 'Ben', {
      isVisibleGroup,
      shown: (number) => (guest.number = number),
      lost: () => (guest.number = null),
      signal: guest.abort.signal,
    }).then((answer) => (guest.answer = answer));
    closing.push(() => guest.abort.abort());
    return guest;
  }

  async function askAndWait(isVisibleGroup = false) {
    const guest = ask(isVisibleGroup);
    await pass(20_000, () => guest.number !== null);
    expect(guest.number).toMatch(/^\d{4}$/);
    return guest;
  }

  function quitMember(): void {
    net.accept = null;
    for (const { ends } of net.wires) ends[1].destroy();
  }

  test.each([0, 3_000])(
    'with a round trip of %i ms lasts, is gone on both sides 15 s after a cut, and comes back',
    async (ms) => {
      net.roundTripMs = ms;
      const list = startMember();
      const guest = await askAndWait();
      await pass(40_000);
      expect(list.pending).toMatchObject([{ id: 1, number: guest.number }]);
      net.isDown = true;
      for (const wire of net.wires) wire.isCut = true;
      await pass(15_000);
      expect([list.pending, guest.number, guest.answer]).toEqual([[], null, null]);
      net.isDown = false;
      await pass(30_000, () => guest.number !== null);
      expect(list.pending).toMatchObject([{ id: 2, number: guest.number }]);
      list.settle(2, 'admitted');
      await pass(2_000);
      expect(guest.answer).toEqual(ok('link'));
    },
  );

  test('is sent again to a member that has restarted, and not after a refusal', async () => {
    startMember();
    const guest = await askAndWait();
    quitMember();
    await pass(20_000);
    const list = startMember();
    await pass(3_000);
    expect(list.pending).toMatchObject([{ number: guest.number }]);
    list.settle(1, 'declined');
    await pass(5_000);
    expect([guest.answer, list.pending]).toEqual([err('declined'), []]);
  });

  test('is sent again after minutes of silence, also between refused dials', async () => {
    startMember();
    const guest = await askAndWait();
    quitMember();
    await pass(10_000);
    net.isDown = true;
    await pass(180_000);
    net.isDown = false;
    await pass(8_000);
    const list = startMember();
    await pass(30_000, () => guest.number !== null);
    expect([guest.answer, list.pending]).toMatchObject([null, [{ number: guest.number }]]);
  });

  test.each([
    ['a member that has quit', 30_000, {}],
    ['a member that has quit, on a slow network,', 30_000, { roundTripMs: 2_000 }],
    ['a member that stays silent', 330_000, { isDown: true }],
    ['a visible group that has closed its port', 1_000, {}, true],
  ])('to %s is given up within %i ms', async (_whom, ms, network, isVisibleGroup = false) => {
    startMember();
    const guest = await askAndWait(isVisibleGroup);
    quitMember();
    Object.assign(net, network);
    await pass(ms);
    expect(guest.answer).toEqual(err('unreachable'));
  });

  test('is not sent again once the user has cancelled it', async () => {
    startMember();
    const guest = await askAndWait();
    quitMember();
    await pass(3_000);
    guest.abort.abort();
    const list = startMember();
    await pass(5_000);
    expect([guest.answer, list.pending]).toEqual([err('unreachable'), []]);
  });

  test('is sent five times at most', async () => {
    startMember();
    const guest = await askAndWait();
    quitMember();
    let requests = 1;
    serve(({ stream }) => {
      requests++;
      stream.destroy();
    });
    await pass(20_000);
    expect([requests, guest.answer]).toEqual([5, err('unreachable')]);
  });
});
