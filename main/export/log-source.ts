/**
 * Builds an export source from the log alone. The app has a view database and a running peer that knows the members;
 * the `export` command has neither, and derives both from the entries.
 */
import { GroupInfo } from '../../shared/group-info/group-info.ts';
import { t } from '../../shared/i18n/texts.ts';
import {
  firstDeviceOf,
  type PeerInfo,
  type MemberDevice,
  type PersonKey,
  type Seq,
  type TopicView,
} from '../../shared/model.ts';
import { displayNamesOf } from '../../shared/names.ts';
import type { Entry, Message } from '../../shared/protocol/types.ts';
import { votersIn } from '../../shared/protocol/wire/entry-codec.ts';
import { ProfileDirectory } from '../../shared/record/directories/profile-directory.ts';
import {
  type DecodedMessage,
  decodedMessageOf,
  type SignatureCheck,
  verifiedPayloadOf,
} from '../../shared/record/payload.ts';
import { pendingJudge, type PendingMessage } from '../../shared/view/pending-message.ts';
import { isReplayedRecord } from '../../shared/record/record.ts';
import { type Rulings, Roster } from '../../shared/record/roster/roster.ts';
import { TopicDirectory } from '../../shared/record/directories/topic-directory.ts';
import { type TopicAssignments, topicOf } from '../../shared/record/topic.ts';
import { orderDecodedBacklog } from '../../shared/view/backlog-order.ts';
import { NO_CLOCKS } from '../../shared/view/written-at.ts';
import { type PictureReaders, readStoredPicture } from '../peer/files/picture-readers.ts';
import { openStoredFile } from '../peer/files/stored-file.ts';
import { forkPointsOf, type GroupIdentity, isDirectChatRoots } from '../peer/keys/group-id.ts';
import { verifySignature } from '../peer/keys/identity.ts';
import { RecordVerifier } from '../peer/record/verification.ts';
import {
  type ExportFileHold,
  type ExportSource,
  readExportEntries,
  withPending,
} from '../view/export-source.ts';
import { ViewDatabase } from '../view/view-database.ts';
import { hexOf } from '../util/bytes.ts';

/** The log of a group. */
export interface ExportableLog {
  readonly group: GroupIdentity;
  /** The commit index. */
  readonly commit: Seq;
  /** Packed final entries from this sequence number on; empty if the log can no longer be read. */
  readonly readEntries: (from: Seq) => Promise<Uint8Array>;
  /** The pending messages as a running peer has decoded them, or as they lie on disk. */
  readonly pending?: readonly DecodedMessage[];
  readonly storedPending?: readonly Message[];
  /** The data folder, which has the pictures and files. */
  readonly folder?: string;
  /** Present if a peer runs on the folder. */
  readonly hold?: ExportFileHold;
}

/** Reads the whole log once to project its rows; `close` releases them. Throws `ExportInterrupted`. */
export async function sourceOfLog(
  exportable: ExportableLog,
): Promise<{ readonly source: ExportSource; readonly close: () => void }> {
  const {
    commit,
    folder,
    group,
    hold = null,
    pending,
    readEntries,
    storedPending = [],
  } = exportable;
  const directory = new DirectoryFromLog(group);
  const view = ViewDatabase.temporary(group.origin);
  const log: ExportSource = {
    title: '',
    origin: hexOf(group.origin),
    names: new Map(),
    commit,
    rowCount: 0,
    files: {
      open: async (_, file) => (folder === undefined ? null : openStoredFile(folder, file)),
      hold,
    },
    readEntries,
    readRows: async (from, limit) => view.rows(from, limit),
    findRows: async (ids) => view.find(ids),
    onRead: () => undefined,
  };
  try {
    for await (const entries of readExportEntries(log)) {
      for (const entry of entries) directory.track(entry);
      view.applyEntries(
        entries,
        { after: Infinity, at: 0, clocks: NO_CLOCKS },
        directory.rulingsFrom(entries[0]?.seq ?? 1),
      );
    }
  } catch (error) {
    view.abandon();
    throw error;
  }
  const pendingMessages = directory.applyPending(pending ?? directory.decodePending(storedPending));
  const { groupName, info, names, topics } = directory;
  const pictures = folder === undefined ? new Map() : directory.picturesIn(folder);
  const title = groupName === '' ? t.common.newGroup : groupName;
  const final = { ...log, title, info, pictures, names, topics, rowCount: view.rowCount };
  return { source: withPending(final, pendingMessages), close: () => view.abandon() };
}

/** The group's members, names, topics, pins and pictures, derived from the final entries. */
class DirectoryFromLog {
  readonly #hasValidSignature: SignatureCheck;
  readonly #profiles: ProfileDirectory;
  readonly #roster: Roster;
  readonly #topics: TopicDirectory;
  readonly #info: GroupInfo;
  readonly #members = new Map<string, PeerInfo>();
  readonly #pendingNames = new Map<PersonKey, string>();

  constructor({ origin, roots }: GroupIdentity) {
    const signatures = new RecordVerifier(origin);
    const hasValidSignature = (message: Message): boolean => signatures.isSignedByAuthor(message);
    this.#profiles = new ProfileDirectory(hasValidSignature, () => this.#roster);
    this.#topics = new TopicDirectory(hasValidSignature);
    this.#info = new GroupInfo(hasValidSignature);
    const checks = { hasValidSignature, verify: verifySignature };
    this.#roster = new Roster(roots.founder, checks, forkPointsOf(roots), isDirectChatRoots(roots));
    this.#hasValidSignature = hasValidSignature;
  }

  track(entry: Entry): void {
    if (entry.kind === 'voters') {
      const voters = votersIn(entry);
      for (const voter of voters) this.#members.set(voter.key, voter);
      const keys = voters.map(({ key }) => key);
      this.#roster.applyVoters(entry.seq, keys);
      this.#profiles.trackVoters(entry.seq, voters);
    } else if (entry.kind === 'message' && isReplayedRecord(entry.body)) {
      this.#profiles.applyFinal(entry);
      this.#roster.applyFinal(entry);
      this.#topics.applyFinal(entry, this.#roster);
      this.#info.applyFinal(entry, this.#roster);
      this.#trackFirstName(entry);
      const key = entry.author;
      // A member who has never been a voter appears in no voter set.
      if (!this.#members.has(key)) this.#members.set(key, { id: 0, key, name: '', address: '' });
    }
  }

  /** A learner, or a computer that takes part by mail, has its name in a record that follows its admission. */
  #trackFirstName(message: Message): void {
    const payload = verifiedPayloadOf(message, this.#hasValidSignature);
    const member =
      payload.kind === 'learner'
        ? payload.member
        : payload.kind === 'mailbox-key'
          ? payload.keys?.member
          : undefined;
    if (member === undefined || !this.#roster.admittedDevices.has(member.key)) return;
    if (!this.#members.get(member.key)?.name) this.#members.set(member.key, member);
  }

  rulingsFrom(seq: Seq): Rulings {
    return this.#topics.rulingsFrom(seq, this.#roster);
  }

  /** Decodes pending messages as a running peer would. Call it after the last final entry. */
  decodePending(messages: readonly Message[]): readonly DecodedMessage[] {
    const roster = this.#roster;
    for (const message of messages) roster.applyPending(message);
    const isTrusted: SignatureCheck = (message) =>
      this.#hasValidSignature(message) && roster.permits(message);
    return messages.map((message) => decodedMessageOf(message, null, isTrusted, roster.personOf));
  }

  /** Applies the member names and group info in the pending messages. Returns the messages in display order, with their topics. */
  applyPending(pending: readonly DecodedMessage[]): readonly PendingMessage[] {
    const topicAssignments: TopicAssignments = {};
    const ordered = orderDecodedBacklog(pending, { self: '', now: Infinity }).map((decoded) => {
      const message = { ...decoded, writtenAt: decoded.sentAt };
      const { author, payload } = message;
      const topic = topicOf(topicAssignments, message, payload);
      if (payload.kind === 'member-name') {
        this.#pendingNames.set(author, payload.name);
        const first = firstDeviceOf(author);
        if (!this.#members.has(first))
          this.#members.set(first, { id: 0, key: first, name: '', address: '' });
      }
      this.#info.trackDecoded(message, this.#roster);
      return topic === undefined ? message : { ...message, topic };
    });
    const judge = pendingJudge(ordered, this.topics, (who) => this.#roster.isAdminPerson(who));
    return ordered.map(judge);
  }

  get topics(): readonly TopicView[] {
    return this.#topics.all;
  }

  get info(): NonNullable<ExportSource['info']> {
    const { description } = this.#info;
    const pins = this.#info.pinsAt(Date.now());
    return { pins, ...(description !== null && { description }) };
  }

  picturesIn(folder: string): PictureReaders {
    const readers = [
      null,
      ...new Set(Array.from(this.names.keys(), this.#roster.personOf)),
    ].flatMap((owner) => {
      const picture =
        owner === null ? this.#info.picture : this.#info.pictureOf(owner, this.#roster.heirs);
      return picture === null ? [] : [[owner, () => readStoredPicture(folder, picture)] as const];
    });
    return new Map(readers);
  }

  get groupName(): string {
    return this.#profiles.groupName;
  }

  get names(): ExportSource['names'] {
    const members = [...this.#members.values()].map((member): MemberDevice => {
      const person = this.#roster.personOf(member.key);
      const first = this.#members.get(person) ?? member;
      const name = this.#pendingNames.get(person) ?? this.#profiles.nameOf(person) ?? first.name;
      return {
        ...member,
        ...(firstDeviceOf(person) !== member.key && { person }),
        name,
        voter: false,
        ...this.#profiles.seniorityOf(person),
      };
    });
    return displayNamesOf(members);
  }
}
