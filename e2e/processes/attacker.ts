/**
 * Helpers for a malicious peer that holds an old invite: it opens an authenticated connection and sends arbitrary
 * protocol frames.
 */
import { connect, type Socket } from 'node:net';
import { hexOf } from '../../main/util/bytes.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { LogDatabase } from '../../main/peer/storage/database.ts';
import { store } from '../../main/peer/storage/testing/conversation.ts';
import { unpackEntries } from '../../main/peer/storage/write-codec.ts';
import { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import {
  createIdentity,
  type Identity,
  identityFromPrivateKey,
  secureRandomBytes,
  sha256,
  recordSignedBytes,
} from '../../main/peer/keys/identity.ts';
import { parseInvite, admissionFromBearerInvite } from '../../main/peer/keys/invite.ts';
import {
  type Credentials,
  decodeCredentials,
} from '../../main/peer/network/connection/credentials.ts';
import type { GroupRoots } from '../../main/peer/keys/group-id.ts';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../main/peer/network/connection/frame-codec.ts';
import { FRAME, type Hello, PING_FRAME } from '../../main/peer/network/connection/handshake.ts';
import { FRAME_BYTES_MAX } from '../../main/peer/network/limits.ts';
import { PLAIN_TESTIMONY } from '../../shared/protocol/testing/entries.ts';
import { decodeProtocolFrame, encodeVoters } from '../../shared/protocol/wire/codec.ts';
import type { Heartbeat, ProtocolFrame } from '../../shared/protocol/frames.ts';
import {
  type Entry,
  type Message,
  messageOf,
  type PeerKey,
  type UnhashedEntry,
} from '../../shared/protocol/types.ts';
import { REMOVAL, TEXT } from '../../shared/record/record-types.ts';
import {
  digestOfUnsigned,
  encodeRecord,
  recordId,
  SALT_BYTES,
} from '../../shared/record/record.ts';
import type { PeerProcess } from './peer-process.ts';
import type { PeerInfo } from '../../shared/model.ts';

/** The first bytes of a TLS handshake that never completes. */
const HALF_A_HELLO = Buffer.from('16030100c8010000c40303', 'hex');

/** The identity that the attacker claims. */
export interface ClaimedIdentity {
  readonly id: number;
  /** Defaults to a fresh identity. */
  readonly identity?: Identity;
  readonly hello?: Partial<Hello>;
}

/** Connects to the victim without starting the handshake. */
export async function connectRaw(
  victim: PeerProcess,
  { hello, ...who }: ClaimedIdentity,
): Promise<RawPeer> {
  const { port } = await victim.event('ready');
  const parsed = parseInvite(await victim.invite());
  if (!parsed.ok) throw new Error(parsed.error);
  const { groupId, bearerInvite } = parsed.value;
  const credentials = (who: PeerKey): Credentials => {
    return { kind: 'invited', admission: admissionFromBearerInvite(bearerInvite, who) };
  };
  return RawPeer.dial({ ...who, port, groupId, credentials, ...(hello && { hello }) });
}

/** Uses this invite link and claims, with evidence, to be admitted already. Returns `up`, or the refusal code. */
export async function claimAdmission(
  victim: PeerProcess,
  link: string,
  id: number,
): Promise<{ readonly outcome: string; readonly peer: RawPeer }> {
  const { port } = await victim.event('ready');
  const parsed = parseInvite(link);
  if (!parsed.ok) throw new Error(parsed.error);
  const { groupId, bearerInvite } = parsed.value;
  const roots = await rootsShownTo(await connectRaw(victim, { id }));
  const credentials = (who: PeerKey): Credentials => {
    return {
      kind: 'member',
      roots,
      seq: 0,
      inviteChain: [admissionFromBearerInvite(bearerInvite, who)],
    };
  };
  const peer = await RawPeer.dial({ id, port, groupId, credentials });
  return { outcome: await peer.join(), peer };
}

/** The group's roots, which a member sends to every peer with a valid invite. */
export async function rootsShownTo(peer: RawPeer): Promise<GroupRoots> {
  await peer.introduce();
  for (let frame = await peer.next(); frame !== null; frame = await peer.next()) {
    const shown = frame[0] === FRAME.credentials ? decodeCredentials(frame) : null;
    if (shown?.ok !== true || shown.value.kind !== 'member') continue;
    peer.destroy();
    return shown.value.roots;
  }
  throw new Error('nothing was shown');
}

/** Opens an authenticated connection; throws with the code if the victim refuses. */
export async function connectAttacker(
  victim: PeerProcess,
  disguise: ClaimedIdentity,
): Promise<RawPeer> {
  const peer = await connectRaw(victim, disguise);
  const outcome = await peer.join();
  if (outcome !== 'up') throw new Error(`refused: ${outcome}`);
  return peer;
}

/**
 * Slowloris attack: sends half of a maximum-size frame on each connection, then one byte per write, never completing
 * it. Returns a stop function.
 */
export function startSlowloris(links: readonly RawPeer[]): () => void {
  const frame = writeFrameHeader(new Uint8Array(FRAME_HEADER_BYTES + FRAME_BYTES_MAX));
  for (const link of links) link.write(frame.subarray(0, frame.length / 2));
  let next: NodeJS.Immediate;
  const turn = (): void => {
    // Buffered bytes would be coalesced into one write.
    for (const link of links) if (link.waitingBytes === 0) link.write(Uint8Array.of(0));
    next = setImmediate(turn);
  };
  turn();
  return () => clearImmediate(next);
}

/**
 * Connection flood from a hundred loopback addresses. Each client sends nothing, a partial handshake or garbage, and
 * stays until it is disconnected. Returns a stop function.
 */
export function startConnectionFlood(port: number, callsASecond: number): () => void {
  const callers = new Set<Socket>();
  const began = performance.now();
  let calls = 0;
  const timer = setInterval(() => {
    const due = ((performance.now() - began) / 1_000) * callsASecond;
    for (; calls < due; calls++) {
      const caller = connect({ host: '127.0.0.1', port, localAddress: `127.0.1.${calls % 100}` });
      callers.add(caller);
      caller.on('error', () => undefined).on('close', () => callers.delete(caller));
      if (calls % 3 === 1) caller.write(HALF_A_HELLO);
      if (calls % 3 === 2) caller.write(secureRandomBytes(100));
    }
  }, 10);
  return () => {
    clearInterval(timer);
    for (const caller of callers) caller.destroy();
  };
}

/** Fetches the pending message with this id, which the victim serves to any connected peer. */
export async function fetchPendingMessage(link: RawPeer, id: string): Promise<Message> {
  link.send({ kind: 'want', ids: [id] });
  for (let frame = await link.next(); frame !== null; frame = await link.next()) {
    const decoded = decodeProtocolFrame(frame);
    if (!decoded.ok) continue;
    const { value } = decoded;
    const messages = value.kind === 'submit' || value.kind === 'tentative' ? value.messages : [];
    const found = messages.find((message) => message.id === id);
    if (found !== undefined) return found;
  }
  throw new Error(`the link ended before ${id} came`);
}

/** Waits until the victim has read everything sent on this connection, or has closed it. */
export async function hasRead(link: RawPeer): Promise<void> {
  link.write(PING_FRAME);
  for (let frame = await link.next(); frame !== null; frame = await link.next()) {
    if (frame[0] === FRAME.pong) return;
  }
}

/** Waits for a heartbeat in which all of the victim's entries are final. */
export async function idleHeartbeat(link: RawPeer): Promise<Heartbeat> {
  for (;;) {
    const beat = await nextOf(link, 'heartbeat');
    if (beat.commitIndex === beat.last.seq) return beat;
  }
}

/** Waits until the victim has persisted the entries that it was sent. */
export async function acknowledged(link: RawPeer): Promise<void> {
  await nextOf(link, 'ack');
}

async function nextOf<Kind extends ProtocolFrame['kind']>(
  link: RawPeer,
  kind: Kind,
): Promise<Extract<ProtocolFrame, { kind: Kind }>> {
  const isIt = (message: ProtocolFrame): message is Extract<ProtocolFrame, { kind: Kind }> =>
    message.kind === kind;
  for (let frame = await link.next(); frame !== null; frame = await link.next()) {
    const decoded = decodeProtocolFrame(frame);
    if (decoded.ok && isIt(decoded.value)) return decoded.value;
  }
  throw new Error(`the link ended before ${kind} came`);
}

/** The heartbeat of an honest peer without a leader, with overrides. */
export function heartbeat(change: Partial<Heartbeat> = {}): ProtocolFrame {
  return {
    kind: 'heartbeat',
    leader: null,
    established: false,
    epoch: { number: 0, leader: 0 },
    run: null,
    last: { seq: 0, epoch: { number: 0, leader: 0 } },
    commitIndex: 0,
    commitHash: new Uint8Array(32),
    hears: [],
    knowsYou: true,
    synchronising: null,
    leaving: false,
    stamp: 0,
    intervalMs: 250,
    echo: null,
    testimony: PLAIN_TESTIMONY,
    ...change,
  };
}

/** A text under another member's name, with a valid id and the attacker's signature. */
export function forgedText(group: string, author: string, text: string): Message {
  return signed(createIdentity(), { group, author, type: TEXT, text });
}

/** A removal under an admin's name, with the attacker's signature. */
export function forgedRemoval(
  by: Identity,
  { admin, group, who }: { readonly group: string; readonly admin: PeerKey; readonly who: PeerKey },
): Message {
  return signed(by, { group, author: admin, type: REMOVAL, text: Buffer.from(who, 'hex') });
}

/** A validly signed record that only a newer version can read. */
export function newerRecord(group: string, identity: Identity): Message {
  return signed(identity, { group, author: identity.publicKey, type: 31, text: 'a poll' });
}

/** Validly signed removals of members that do not exist. */
export function removals(group: string, identity: Identity, count: number): readonly Message[] {
  const writer = new RecordWriter(Buffer.from(group, 'hex'), identity, null);
  const wishes = Array.from({ length: count }, () => {
    return { sentAt: Date.now(), type: REMOVAL, content: secureRandomBytes(32) };
  });
  const author = identity.publicKey;
  return writer
    .write(wishes)
    .map(({ after, body, id, sentAt }) => ({ id, author, after, sentAt, body }));
}

interface Said {
  readonly group: string;
  readonly author: PeerKey;
  readonly type: number;
  readonly text: string | Uint8Array;
}

function signed(by: Identity, { author, group, text, type }: Said): Message {
  const [after, sentAt] = [null, Date.now()];
  const saying = { origin: Buffer.from(group, 'hex'), author, after, sentAt };
  const draft = { type, salt: secureRandomBytes(SALT_BYTES), content: Buffer.from(text) };
  const digest = digestOfUnsigned(sha256, saying, draft);
  const signature = by.sign(recordSignedBytes(digest));
  const body = encodeRecord(draft, { leafIndex: 0, path: new Uint8Array(0), signature });
  return { id: recordId(sentAt, digest), author, after, sentAt, body };
}

/** Appends a forged text to a stopped peer's log, as a Byzantine leader could. */
export function appendForgedText(folder: string, author: string, text: string): void {
  forgeEntry(folder, ({ group, last }) => {
    return { ...last, ...forgedText(hexOf(group), author, text), kind: 'message' };
  });
}

/** Appends a voter set with an uninvited voter to a stopped peer's log. */
export function forgeVoter(folder: string, id: number): void {
  const key = createIdentity().publicKey;
  forgeEntry(folder, ({ last, voters }) => {
    const stranger = { id, key, name: 'Mallory', address: '127.0.0.1:9' };
    const body = encodeVoters([...voters, stranger]);
    return {
      ...last,
      id: recordId(Date.now(), secureRandomBytes(32)),
      after: null,
      kind: 'voters',
      body,
    };
  });
}

/** Reads a stopped peer's identity: a modified client has its user's key, too. */
export function identityOf(folder: string): Identity {
  const db = openLog(folder);
  const stored = db.load({ entries: 1, bytes: 1 });
  db.close();
  if (!stored.ok || stored.value.metadata === null) throw new Error(folder);
  return identityFromPrivateKey(stored.value.metadata.privateKey);
}

/** Finds the message with this text in a stopped peer's log. */
export function oldMessage(folder: string, text: string): Message {
  const db = openLog(folder);
  const entries = unpackEntries(db.readEntries({ from: 1, to: 100, bytesMax: 1_000_000 }).slice());
  db.close();
  const found = entries.find(({ body }) => Buffer.from(body).includes(text));
  if (found === undefined) throw new Error(`no ${text} in ${folder}`);
  return messageOf(found);
}

function openLog(folder: string): LogDatabase {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  return opened.value;
}

/** The state of a log that is needed to forge its next entry. */
interface Forged {
  readonly group: Uint8Array;
  readonly last: Entry;
  readonly voters: readonly PeerInfo[];
}

function forgeEntry(folder: string, entryBehind: (log: Forged) => UnhashedEntry): void {
  const opened = LogDatabase.open(folder);
  const db = opened.ok ? opened.value : null;
  const stored = db?.load({ entries: 1, bytes: 1_000_000 });
  if (db === null || stored?.ok !== true || stored.value.durable === null) throw new Error(folder);
  const { durable, group } = stored.value;
  const last = unpackEntries(durable.tail).at(-1);
  if (group === null || last === undefined) throw new Error('the log is empty');
  const voters = durable.voterSets.at(-1)?.voters ?? [];
  const unhashed = { ...entryBehind({ group: group.id, last, voters }), seq: last.seq + 1 };
  const entry = { ...unhashed, hash: chainHash(last.hash, unhashed) };
  store(db, { kind: 'append', entries: [entry] }, { kind: 'commit', seq: entry.seq });
  db.close();
}
