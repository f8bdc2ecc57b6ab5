/**
 * The start of a peer: it founds a group in a fresh folder without seeds, resumes the group of its folder, or looks for
 * the one that it was invited to.
 */
import { must } from '../../../shared/assert.ts';
import type { NodeError } from '../../../shared/model.ts';
import { groupHash } from '../../../shared/protocol/wire/codec.ts';
import { foundGroup } from '../../../shared/protocol/membership/membership.ts';
import type { DurableState } from '../../../shared/protocol/ready.ts';
import { Replica } from '../../../shared/protocol/replica.ts';
import {
  type Entry,
  EPOCH_ZERO,
  type Message,
  POSITION_ZERO,
} from '../../../shared/protocol/types.ts';
import { MEMBER_NAME, recordId } from '../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { isForItself, isOwn, parseAddress } from '../network/addresses.ts';
import { hexOf } from '../bytes.ts';
import type { Group } from '../keys/group-id.ts';
import { createNonce, random, sha256 } from '../keys/identity.ts';
import { chainHash } from '../record/verification.ts';
import { RecordWriter } from '../record/record-writer.ts';
import { wallNow } from '../clock.ts';
import { NO_PORT } from './folder-metadata.ts';
import type { Parts } from './parts.ts';
import { DEFAULT_HOST } from './peer-options.ts';

/** Nobody who has left is taken back because a service starts again. */
const hasLeftForGood: NodeError = {
  code: 'BAD_OPTION',
  message:
    'This peer has left its group for good. To join a group, choose an empty folder with --data.',
  fatal: true,
};

/** Starts a peer on its open store. */
export async function begin(peer: Parts): Promise<Result<null, NodeError>> {
  const { checked, facts, files, life, options, ownGroup, ownLinks, people, store } = peer;
  const { durable, metadata: storedFacts } = store.stored;
  // The identity is on disk before anybody hears of it: an id is bound to it for good. Where it listens
  // is kept once it does, or a first start with a wrong address would spoil the next ones.
  if (storedFacts === null) {
    await store.saveMetadata({ ...facts.now, host: DEFAULT_HOST, port: NO_PORT });
  }
  const isFounder = founds(peer);
  if (isFounder) await ownGroup.create();
  // Before anybody can come: it says who belongs to the group.
  const first = durable === null ? undefined : await readPast(peer, durable);
  if (life.isOver) return ok(null);
  if (people.hasLeft && options.readsOn !== true) return err(hasLeftForGood);
  const listening = await ownLinks.listen();
  if (!listening.ok) return listening;
  await facts.keep({ port: must(peer.listening(), 'it listens').port });
  // There may be many thousands, and no message waits for them.
  void files.load(durable === null ? [] : storedFiles(peer, durable));
  const { group } = ownGroup;
  if (group === null) {
    // Who made the invite may have another address by now. Nobody needs to call this peer yet.
    if (checked.invite !== null) ownLinks.seekNearby(checked.invite.group, null);
  } else if (isFounder) {
    await found(peer, group);
  } else if (durable !== null) {
    // The maker of the kept invite may have left since, and the group may have another id.
    void ownGroup.keepInvite(group);
    run(peer, group, first === undefined ? durable : { ...durable, founderId: first.epoch.leader });
  }
  return ok(null);
}

/** True in a fresh folder without an invite and without seeds. An invite is for a group that exists, whatever addresses it names. */
function founds({ checked, facts, group }: Parts): boolean {
  const { code, invite, seeds } = checked;
  if (group() !== null || invite !== null || code !== null) return false;
  // A seed may be the place where this peer is to listen itself.
  return !seeds.some((seed) => {
    const parsed = parseAddress(seed);
    return parsed.ok && !isOwn(parsed.value, facts.now);
  });
}

/**
 * Notes the acts, lists of voters, own edits, previews and added options that are stored. Later ones are noted when they come.
 * Returns entry 1, if it is final.
 */
async function readPast(peer: Parts, durable: DurableState): Promise<Entry | undefined> {
  const { commitIndex: mark } = durable;
  const { history, identity, lists, ownGroup, people, speech, store } = peer;
  const [first] = mark === 0 ? [] : await store.readEntries({ from: 1, to: 1, bytesMax: 1 });
  if (first !== undefined) ownGroup.noteFinal(first);
  for await (const voters of ownGroup.branches.length > 0 ? history.all('voters', mark) : []) {
    for (const list of voters) people.noteComing(list);
  }
  // Before the acts: a deletion among them may have left an edit behind.
  const { publicKey } = identity;
  for await (const edits of history.all({ editsBy: publicKey }, mark)) {
    for (const edit of edits) speech.note(edit);
  }
  for (const kind of ['acts', 'voters'] as const) {
    for await (const entries of history.all(kind, mark)) {
      for (const entry of entries) {
        people.noteFinal(entry);
        if (entry.kind !== 'message') continue;
        lists.noteFinal(entry);
        speech.hear(entry);
      }
    }
  }
  const waiting = waitingIn(durable);
  for (const message of waiting) {
    people.noteWaiting(message);
    lists.noteWaiting(message);
  }
  for (const message of waiting) if (message.author === publicKey) speech.note(message);
  for (const message of waiting) speech.hear(message);
  return first;
}

/** Stored messages that are not final. */
function waitingIn({ commitIndex: mark, pending, tail }: DurableState): readonly Message[] {
  return [...tail.filter(({ kind, seq }) => kind === 'message' && seq > mark), ...pending];
}

async function* storedFiles(peer: Parts, durable: DurableState): AsyncIterable<readonly Message[]> {
  yield* peer.history.all('files', durable.commitIndex);
  yield waitingIn(durable);
}

/** Makes a new group of one: entry 1 lists its founder. */
async function found(peer: Parts, group: Group): Promise<void> {
  const { options, ownGroup, ownLinks, speech } = peer;
  const hash = groupHash(sha256, group.origin);
  const self = ownLinks.member;
  const first = foundGroup(self, {
    id: recordId(wallNow(), random(32)),
    sentAt: wallNow(),
    chainHash,
    groupHash: hash,
  });
  await ownGroup.save(group, first);
  const lists = [{ seq: 1, voters: [self] }];
  run(peer, group, { ...emptyState(hash), promised: first.epoch, tail: [first], lists });
  const { groupName = null } = options;
  if (groupName !== null) void speech.nameGroup({ name: groupName });
}

/** A joiner has found its group: from now on this folder belongs to it. */
export async function join(peer: Parts, group: Group): Promise<void> {
  const { ownGroup } = peer;
  ownGroup.enter(group);
  await ownGroup.save(group, null);
  await ownGroup.keepInvite(group);
  run(peer, group, emptyState(groupHash(sha256, group.origin)));
}

/** Starts the core. */
function run(peer: Parts, group: Group, durable: DurableState): void {
  const { checked, core, identity, life, nonce, own, ownLinks, people, tell } = peer;
  // This peer, or its store, may have failed while it was starting.
  if (life.isOver) return;
  const self = ownLinks.member;
  core.start(
    new Replica({
      self,
      nonce,
      seed: createNonce(),
      config: checked.config,
      chainHash,
      durable: { ...durable, listsFrom: group.roots.branch?.from ?? 1 },
    }),
  );
  const at = peer.listening();
  if (at !== null) ownLinks.seekNearby(group.id, isForItself(at) ? null : at.port);
  const { host, port } = at ?? peer.facts.now;
  const { id, key } = self;
  tell({
    kind: 'ready',
    id,
    key,
    host,
    port,
    group: hexOf(group.origin),
    commit: durable.commitIndex,
  });
  const writer = new RecordWriter(group.origin, identity, durable.lastOwn);
  own.open((wishes) => writer.write(wishes));
  people.closeDoor();
  sayOwnName(peer);
}

/** The group may know this peer by a name of an earlier start, or it ended while it was leaving for good. */
function sayOwnName({ facts, identity, own, status }: Parts): void {
  const { name } = facts.now;
  const self = status().members.find(({ key }) => key === identity.publicKey);
  if (self?.name !== name || self.departed === true) void own.act(MEMBER_NAME, Buffer.from(name));
}

/** A log before its first entry. */
function emptyState(hash: Uint8Array): DurableState {
  return {
    promised: EPOCH_ZERO,
    commitIndex: 0,
    tail: [],
    tailPrev: { position: POSITION_ZERO, hash },
    lists: [],
    pending: [],
    lastOwn: null,
    known: [],
  };
}
