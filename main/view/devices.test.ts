/** The rows of a person with two devices, with real signatures. */
import { admissionTypeOf } from '../../shared/record/membership.ts';
import {
  ADMISSION,
  EDIT,
  encodeValue,
  RETIREMENT,
  TEXT,
} from '../../shared/record/record-types.ts';
import { Roster } from '../../shared/record/roster/roster.ts';
import { NO_CLOCKS } from '../../shared/view/written-at.ts';
import { createIdentity, verifySignature } from '../peer/keys/identity.ts';
import { admissionFor, createInvite, bearerInviteOf } from '../peer/keys/invite.ts';
import { Author, logOf } from '../peer/storage/testing/conversation.ts';
import { ViewDatabase } from './view-database.ts';
import { expect, onTestFinished, test } from 'vitest';

test('a linked device writes and edits as its person until an admin retires it, which gets a row', () => {
  const group = new Uint8Array(16).fill(7);
  const identities = [createIdentity(), createIdentity(), createIdentity()];
  const [ada, ben, phone] = identities.map((one) => new Author(group, one));
  const admits = (maker: number, who: number, device?: 'link') => {
    const invite = createInvite(identities[maker], { until: 0, uses: 1, device });
    const admission = admissionFor(bearerInviteOf(identities[maker], invite), identities[who]);
    return ada.write(admissionTypeOf(admission), encodeValue(ADMISSION, admission));
  };
  const text = ben.write(TEXT, Buffer.from('typo'));
  const log = logOf(group, [
    ada.write(TEXT, Buffer.from('first')),
    admits(0, 1),
    admits(1, 2, 'link'),
    text,
    phone.write(EDIT, encodeValue(EDIT, { message: text.id, text: 'mended' })),
    phone.write(TEXT, Buffer.from('on the train')),
    ada.write(RETIREMENT, encodeValue(RETIREMENT, { who: phone.key })),
    phone.write(EDIT, encodeValue(EDIT, { message: text.id, text: 'stolen' })),
    phone.write(TEXT, Buffer.from('send money')),
  ]);
  const roster = new Roster(ada.key, { hasValidSignature: () => true, verify: verifySignature });
  for (const entry of log) roster.applyFinal(entry);
  const view = ViewDatabase.temporary(group);
  onTestFinished(() => view.abandon());
  view.applyEntries(log, { after: Infinity, at: 0, clocks: NO_CLOCKS }, roster.rulingsFrom(1));
  const rows = view.rows(2, 10);
  expect(rows).toMatchObject([
    { kind: 'joined', people: [ben.key] },
    { author: ben.key, text: 'mended' },
    { author: ben.key, text: 'on the train' },
    { kind: 'retirement', author: ada.key, who: ben.key },
    { author: ben.key, text: 'send money' },
  ]);
  expect(rows.filter((row) => 'mayBeForged' in row).map(({ seq }) => seq)).toEqual([9]);
});
