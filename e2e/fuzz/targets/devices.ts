/**
 * Fuzzes what concerns linked devices: their records, the tombstone of a deletion by another device, credentials and links.
 * Valid inputs carry real signatures, and no changed one may link a device or erase a message.
 */
import {
  type Identity,
  identityFromPrivateKey,
  sha256,
  verifySignature,
} from '../../../main/peer/keys/identity.ts';
import {
  admissionFor,
  formatInvite,
  parseDeviceLink,
  parseInvite,
  type BearerInvite,
} from '../../../main/peer/keys/invite.ts';
import {
  decodeCredentials,
  encodeCredentials,
} from '../../../main/peer/network/connection/credentials.ts';
import { RecordWriter } from '../../../main/peer/record/record-writer.ts';
import { RecordVerifier } from '../../../main/peer/record/verification.ts';
import { must } from '../../../shared/util/assert.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { deviceDeletionIn } from '../../../shared/record/device-deletion.ts';
import { deletionIn, erase } from '../../../shared/record/erasure.ts';
import {
  type Admission,
  inviteSignedBytes,
  verifyAdmission,
} from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  ADMISSION,
  DEVICE_ADMISSION,
  DEVICE_DELETION,
  DEVICE_INVITE,
  encodeValue,
  INVITE,
  REMOVAL,
  RETIREMENT,
  TEXT,
} from '../../../shared/record/record-types.ts';
import { decodeRecord } from '../../../shared/record/record.ts';
import { unsignedWith } from '../../../shared/record/testing/unsigned.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget, textOf } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const group = new Uint8Array(16).fill(7);
const identityOf = (n: number): Identity => identityFromPrivateKey(new Uint8Array(32).fill(n));
const [laptop, phone, secret] = [identityOf(1), identityOf(2), identityOf(3)];
const terms = { key: secret.publicKey, device: 'link', until: 1_800_000_000_000, uses: 1 } as const;
const invite = {
  ...terms,
  maker: laptop.publicKey,
  signature: laptop.sign(inviteSignedBytes(terms)),
};
const bearerInvite: BearerInvite = { invite, privateKey: secret.privateKey };
const admission = admissionFor(bearerInvite, phone);

function written(by: Identity, type: number, content: Uint8Array): Message {
  const [record] = new RecordWriter(group, by, null).write([
    { sentAt: terms.until, type, content },
  ]);
  return { ...must(record, 'one request gives one record'), author: by.publicKey };
}

const text = written(laptop, TEXT, Buffer.from('to be deleted'));
const deletion = written(
  phone,
  DEVICE_DELETION,
  encodeValue(DEVICE_DELETION, { message: text.id, by: phone.publicKey, path: [admission] }),
);
const signatures = new RecordVerifier(group);

export function devices(): FuzzTarget {
  const person = laptop.publicKey;
  const valid = [
    unsignedWith(DEVICE_INVITE, { ...invite, nonce: new Uint8Array(8) }),
    unsignedWith(DEVICE_ADMISSION, admission),
    unsignedWith(RETIREMENT, { who: phone.publicKey }),
    deletion.body,
    must(erase(sha256, text, deletion), 'the phone can delete the text'),
    encodeCredentials({ kind: 'invited', admission, person }),
    Buffer.from(
      formatInvite({
        groupId: group,
        bearerInvite,
        person,
        groupName: 'Käse',
        seeds: ['1:127.0.0.1:6001'],
      }),
    ),
  ].map((bytes) => [bytes]);
  return { draw: mutatedInputs({ valid }), check, shortRuns: 3_000, limitMs: 50 };
}

function check(input: FuzzInput): void {
  const [bytes = new Uint8Array(0)] = input;
  checkRecord(bytes);
  const tombstone = { ...text, body: bytes };
  const embedded = deletionIn(tombstone);
  if (embedded !== null && signatures.isIntact(tombstone)) {
    const [found, real] = [
      decodeRecord(embedded.body)?.content,
      decodeRecord(deletion.body)?.content,
    ];
    assertInvariant(
      found !== undefined && real !== undefined && bytesEqual(found, real),
      'a changed deletion erases',
    );
  }
  const credentials = decodeCredentials(bytes);
  if (credentials.ok && credentials.value.kind === 'invited')
    checkAdmission(credentials.value.admission);
  const [asDevice, asInvite] = [parseDeviceLink(textOf(input)), parseInvite(textOf(input))];
  assertInvariant(
    !asInvite.ok || asInvite.value.bearerInvite.invite.device === undefined,
    'an invitation links a device',
  );
  assertInvariant(
    !asDevice.ok || asDevice.value.bearerInvite.invite.device !== undefined,
    'a device link makes a person',
  );
}

function checkRecord(body: Uint8Array): void {
  const [payload, ofDevice] = [payloadOf(body), deviceDeletionIn(body)];
  let again = ofDevice && encodeValue(DEVICE_DELETION, ofDevice);
  if (payload.kind === 'retirement') again = encodeValue(REMOVAL, { who: payload.who });
  if (payload.kind === 'invite') {
    assertInvariant(
      (payload.device !== undefined) === (body[0] === DEVICE_INVITE),
      'an invite has the wrong type',
    );
    again = encodeValue(INVITE, payload);
  }
  if (payload.kind === 'admission') {
    assertInvariant(
      (payload.invite.device !== undefined) === (body[0] === DEVICE_ADMISSION),
      'an admission has the wrong type',
    );
    checkAdmission(payload);
    again = encodeValue(ADMISSION, payload);
  }
  const content = decodeRecord(body)?.content;
  if (again !== null && content !== undefined)
    assertInvariant(bytesEqual(again, content), `a ${payload.kind} has two encodings`);
}

function checkAdmission(found: Admission): void {
  const isReal = bytesEqual(encodeValue(ADMISSION, found), encodeValue(ADMISSION, admission));
  assertInvariant(
    isReal || !verifyAdmission(found, verifySignature),
    'a changed admission is valid',
  );
}
