/** Both sides of a link, over a pairing that the test scripts: the time limit, and what a second holder of the link can do. */
import { t } from '../../../shared/i18n/texts.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { ok } from '../../../shared/util/result.ts';
import { formatInvite } from '../../peer/keys/invite.ts';
import { founder, ticketBy } from '../../peer/keys/testing/groups.ts';
import type { DeviceNote } from './device-note.ts';
import { PairingInitiator } from './pairing-initiator.ts';
import { PairingResponder } from './pairing-responder.ts';
import type { PairingOptions } from './pairing.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const link = {
  groupId: new Uint8Array(16),
  bearerInvite: ticketBy(founder),
  groupName: '',
  seeds: ['1:127.0.0.1:6001'],
};
const device = { id: '1'.repeat(32), name: 'Phone', kind: 'phone' } as const;
const [own, stranger] = [keyOf(1), keyOf(2)];

let hear: PairingOptions['onNote'];
let sent: (readonly [DeviceNote['kind'], string])[];
let isOpen: boolean;

const pairing = {
  open: async (options: PairingOptions) => {
    [hear, isOpen] = [options.onNote, true];
    return ok({ membership: { makeInvite: async () => ok({ link: formatInvite(link) }) } });
  },
  send: async ({ kind }: DeviceNote, to: string) => void sent.push([kind, to]),
  close: async () => void (isOpen = false),
};

beforeEach(() => {
  vi.useFakeTimers();
  sent = [];
});
afterEach(() => void vi.useRealTimers());

async function askedOffer() {
  const grant = vi.fn(async () => ok({ offers: [], devices: [] }));
  const reach = { usesNatTraversal: false, relays: [] };
  const prefix = async () => ok('');
  const offer = new PairingInitiator({
    pairing,
    medium: 'computer',
    reach,
    prefix,
    grant,
    listedNameOf: ({ name }) => name,
    onChanged: () => {},
  });
  await offer.start();
  hear({ kind: 'hello', device }, own);
  return { offer, grant, number: offer.view.number };
}

test('after ten minutes the link is closed, and a late confirmation grants nothing', async () => {
  const { grant, number, offer } = await askedOffer();
  await vi.advanceTimersByTimeAsync(10 * 60_000 - 1_000);
  expect([offer.view.kind, isOpen]).toEqual(['asking', true]);
  await vi.advanceTimersByTimeAsync(2_000);
  await offer.confirm(number);
  expect(offer.view).toMatchObject({ kind: 'failed', message: t.devices.offer.expired });
  expect([isOpen, grant.mock.calls]).toEqual([false, []]);
});

test('a second device in the pairing ends the link, and is sent nothing', async () => {
  const { grant, number, offer } = await askedOffer();
  hear({ kind: 'hello', device }, stranger);
  await offer.confirm(number);
  expect(offer.view).toMatchObject({ kind: 'failed', message: t.devices.offer.usedTwice });
  expect([sent.filter(([, to]) => to === stranger), grant.mock.calls]).toEqual([[], []]);
});

test('the old device says so if the new one never acknowledges its groups', async () => {
  const { number, offer } = await askedOffer();
  await offer.confirm(number);
  hear({ kind: 'done' }, stranger);
  await vi.advanceTimersByTimeAsync(3 * 60_000);
  expect(offer.view).toMatchObject({ kind: 'failed', message: t.devices.offer.unconfirmed });
});

test('the new device takes a number and groups only from the maker of the link, in any order', async () => {
  const onGranted = vi.fn(() => true);
  const request = new PairingResponder({ pairing, links: [link], onChanged: () => {} });
  await request.accept(device, onGranted);
  const offer = { group: 'aa', invite: 'lockstep://device?', name: 'Ada' };
  const notes: DeviceNote[] = [
    { kind: 'number', number: '123456' },
    { kind: 'grant', devices: [], groups: 1 },
    { kind: 'groups', groups: [offer] },
  ];
  for (const note of notes) hear(note, stranger);
  expect([request.view, onGranted.mock.calls]).toMatchObject([{ number: null }, []]);
  for (const note of notes) hear(note, founder.publicKey);
  expect(onGranted.mock.calls).toEqual([[[], [offer]]]);
  expect(sent).toEqual([['done', founder.publicKey]]);
});
