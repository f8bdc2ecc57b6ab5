/** Generates an app's data root with many groups. The user is each group's only voter; the others have phones, and have proven their devices. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../e2e/free-port.ts';
import { groupOf } from '../../main/peer/keys/group-id.ts';
import {
  createIdentity,
  type Identity,
  secureRandomBytes,
  sha256,
} from '../../main/peer/keys/identity.ts';
import { admissionFromBearerInvite } from '../../main/peer/keys/invite.ts';
import { stored, ticketBy } from '../../main/peer/keys/testing/groups.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import { openSqliteLogStore } from '../../main/peer/storage/sqlite-log-store.ts';
import { hexOf } from '../../main/util/bytes.ts';
import { APP_FOUNDER_ID, type MessageId } from '../../shared/model.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import type { Entry, UnhashedEntry } from '../../shared/protocol/types.ts';
import { encodeVoters, groupHash } from '../../shared/protocol/wire/codec.ts';
import { encodeFeatures } from '../../shared/record/contents.ts';
import { deviceProofSignedBytes, encodeDeviceProof } from '../../shared/record/device-proof.ts';
import { encodeLearner } from '../../shared/record/learner.ts';
import { encodeAdmission } from '../../shared/record/membership.ts';
import { ADMISSION, DEVICE_PROOF, FEATURES, LEARNER } from '../../shared/record/record-types.ts';
import { recordId } from '../../shared/record/record.ts';

const SELF = { id: APP_FOUNDER_ID, name: 'Ada', host: '127.0.0.1', port: 0 };
const EPOCH = { number: 0, leader: SELF.id };

interface Person {
  readonly name: string;
  readonly device: Identity;
}

/** Appends one device's records under one signature, and returns their ids. */
type WriteRecords = (
  by: Identity,
  records: readonly (readonly [type: number, content: Uint8Array])[],
  sentAt?: number,
) => readonly MessageId[];

/** Writes a group's conversation. The first of the `members` is the user. */
export type FillGroup = (write: WriteRecords, members: readonly Identity[]) => void;

/** `sizes` has the number of other members for each group. The people are dealt to the groups in turn. */
export async function makeManyGroups(
  root: string,
  peopleCount: number,
  sizes: readonly number[],
  fill?: FillGroup,
): Promise<void> {
  const people = Array.from({ length: peopleCount }, (_, i) => ({
    name: `Person ${i + 1}`,
    device: createIdentity(),
  }));
  const groups = [];
  let dealt = 0;
  for (const [index, size] of sizes.entries()) {
    const ref = crypto.randomUUID();
    const members = Array.from({ length: size }, () => people[dealt++ % peopleCount] as Person);
    const group = await writeGroup(join(root, 'groups', ref), members, fill);
    const times = { openedAt: 1, activeAt: 1, joinedAt: 1 };
    const marks = { readTo: 0, announced: null, people: {}, compared: [], diverged: false };
    groups.push({
      ref,
      group,
      title: `Group ${index + 1}`,
      ...SELF,
      port: await freePort(),
      ...times,
      ...marks,
    });
  }
  writeFileSync(join(root, 'lockstep.json'), JSON.stringify({ version: 1, groups }));
}

/** Resolves with the group's id, hex. */
async function writeGroup(
  folder: string,
  members: readonly Person[],
  fill?: FillGroup,
): Promise<string> {
  const founder = createIdentity();
  const group = groupOf({ founder: founder.publicKey, salt: secureRandomBytes(16), fork: null });
  const [first, ...entries] = logOf(group.id, founder, members, fill);
  const fail = ({ message }: { readonly message: string }): never => {
    throw new Error(message);
  };
  mkdirSync(folder, { recursive: true });
  const opened = await openSqliteLogStore({
    folder,
    tail: { entries: 1, bytes: 1 },
    handlers: { persisted: () => undefined, failed: fail },
  });
  const store = opened.ok ? opened.value : fail(opened.error);
  const { id: selfId, ...profile } = SELF;
  const { privateKey } = founder;
  await store.saveMetadata({
    selfId,
    privateKey,
    ...profile,
    usesNatTraversal: false,
    createdAt: Date.now(),
  });
  await store.saveGroup(stored(group), first as Entry);
  store.write({
    number: 1,
    ops: [
      { kind: 'promise', epoch: EPOCH },
      { kind: 'append', entries },
      { kind: 'commit', seq: entries.length + 1 },
    ],
    urgent: true,
  });
  await store.close();
  return hexOf(group.id);
}

function logOf(
  origin: Uint8Array,
  founder: Identity,
  members: readonly Person[],
  fill?: FillGroup,
): Entry[] {
  const log: Entry[] = [];
  const sentAt = Date.now();
  const append = (unhashed: Omit<UnhashedEntry, 'epoch' | 'seq'>): void => {
    const entry = { ...unhashed, seq: log.length + 1, epoch: EPOCH };
    log.push({ ...entry, hash: chainHash(log.at(-1)?.hash ?? groupHash(sha256, origin), entry) });
  };
  const write: WriteRecords = (by, records, at = sentAt) => {
    const requests = records.map(([type, content]) => ({ type, content, sentAt: at }));
    const written = new RecordWriter(origin, by, null).write(requests);
    for (const { after, body, id } of written)
      append({ kind: 'message', id, author: by.publicKey, after, sentAt: at, body });
    return written.map(({ id }) => id);
  };
  const author = founder.publicKey;
  const body = encodeVoters([{ id: SELF.id, key: author, name: SELF.name, address: '' }]);
  append({
    kind: 'voters',
    id: recordId(sentAt, secureRandomBytes(32)),
    author,
    after: null,
    sentAt,
    body,
  });
  const invite = ticketBy(founder);
  const phones = members.map((person) => ({ ...person, identity: createIdentity() }));
  write(
    founder,
    phones.flatMap(({ identity: { publicKey: key }, name }, i) => [
      [ADMISSION, encodeAdmission(admissionFromBearerInvite(invite, key))],
      [LEARNER, encodeLearner({ member: { id: i + 1, key, name, address: '' }, isLearner: true })],
    ]),
  );
  for (const { device, identity } of phones) {
    const signature = device.sign(deviceProofSignedBytes(origin, identity.publicKey));
    write(identity, [
      [FEATURES, encodeFeatures({ features: 0, protocol: PROTOCOL })],
      [DEVICE_PROOF, encodeDeviceProof({ id: device.publicKey, signature, colour: 0 })],
    ]);
  }
  fill?.(write, [founder, ...phones.map(({ identity }) => identity)]);
  return log;
}
