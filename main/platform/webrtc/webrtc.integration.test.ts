/** The WebRTC transport over libdatachannel at both ends, without a STUN server, and signalled in memory. */
import { networkInterfaces } from 'node:os';
import { afterAll, describe, expect, test } from 'vitest';
import { must } from '../../../shared/assert.ts';
import type { Channel, Transport } from '../../peer/network/transport.ts';
import type { Answerer, Signalling } from '../../peer/network/webrtc/signalling.ts';
import { WebRtcTransport } from '../../peer/network/webrtc/webrtc-transport.ts';
import { SILENT } from '../../peer/node/testing/peers.ts';
import { transportAcceptance } from '../../peer/platform/network.acceptance.ts';
import { answerWebRtc, forkHostProcess, type HostProcess } from './webrtc-host.ts';

/** ICE gathers no candidate on loopback. */
const hasInterface = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ internal }) => !internal),
);
const processes: HostProcess[] = [];
afterAll(() => processes.forEach(({ kill }) => kill()));

function host(replacement?: string) {
  const start: typeof forkHostProcess = (program, args, listener) => {
    processes.push(forkHostProcess(replacement ?? program, args, listener));
    return processes.at(-1) as HostProcess;
  };
  return must(answerWebRtc([], start, SILENT), 'it is on').connections;
}

let answerer: Answerer | null = null;
const signalling: Signalling = {
  canOffer: true,
  demand: 0,
  answerWith: (given) => void (answerer = given),
  async exchange({ describe: offer }) {
    // Without the offer's candidates, DTLS cannot begin before the offering libdatachannel has stored the answer.
    const sdp =
      (await offer())?.replaceAll(/^a=(?:candidate:|end-of-candidates).*\r\n/gm, '') ?? null;
    return sdp === null || answerer === null ? null : answerer({ sdp, source: 'a member' });
  },
};

async function listen(transport: Transport) {
  const accepted: Channel[] = [];
  const ignore = () => undefined;
  const owner = {
    enter: () => ({ release: ignore }),
    found: ignore,
    moved: ignore,
    failed: ignore,
  };
  await transport.listen(
    { host: '', port: 0 },
    { ...owner, accepted: (one) => accepted.push(one) },
  );
  return accepted;
}

describe.runIf(hasInterface)('WebRTC', () => {
  const connections = host();
  const create = () => new WebRtcTransport(connections, signalling);
  transportAcceptance(create);

  test('a crash of the process closes its channels, and the next offer starts another', async () => {
    const accepted = await listen(create());
    expect((await create().dial()).ok).toBe(true);
    await expect.poll(() => accepted.length).toBe(1);
    processes.at(-1)?.kill();
    await expect.poll(() => accepted[0]?.stream.closed).toBe(true);
    expect((await create().dial()).ok).toBe(true);
  });

  test('a malformed offer gets no answer, and at most eight offers wait for their channels', async () => {
    const transport = create();
    await listen(transport);
    const answer = (sdp: string) => must(answerer, 'it listens')({ sdp, source: 'invited' });
    expect(await answer('v=0\r\nnonsense')).toBeNull();
    const offer = connections.offer();
    const sdp = (await offer.description) ?? '';
    offer.close();
    const answers = await Promise.all(Array.from({ length: 10 }, () => answer(sdp)));
    expect(answers.filter((one) => one !== null)).toHaveLength(8);
    await transport.close();
  });
});

test('a process that cannot start costs only the connection', async () => {
  expect(await host('no-such-program.js').answer('v=0').description).toBeNull();
});
