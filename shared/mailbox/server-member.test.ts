import { expect, test } from 'vitest';
import { LIMITATION } from '../features.ts';
import { APP_FOUNDER_ID } from '../model.ts';
import { relayUrlOf } from './club-server.ts';
import { isServerMember } from './server-member.ts';

const CLUB = relayUrlOf({ origin: 'https://club.example', pass: 'ab'.repeat(16) });
const claimant = { key: 's', id: 2_000_000, invitedBy: 'a', features: 1 << LIMITATION.oneGroup };
const admin = { ...claimant, admin: true };

test.each([
  ['the founder', true, [{ ...claimant, id: APP_FOUNDER_ID, invitedBy: undefined }], CLUB],
  ['one that was made admin', true, [admin], CLUB],
  ['a member who only says so', false, [claimant], CLUB],
  ['an admin who does not say so', false, [{ ...admin, features: 0 }], CLUB],
  ['a person with a second device', false, [admin, { key: 'p', person: 's' }], CLUB],
  ['a peer with --pages on public relays', false, [admin], 'wss://relay.example'],
])('%s is a server: %s', (_, isServer, members, url) => {
  expect(isServerMember({ members, mailbox: { relays: [{ url }] } }, 's')).toBe(isServer);
});
