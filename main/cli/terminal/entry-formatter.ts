/** Formats log entries and pending messages as terminal lines. Members' text is untrusted and passes through `printable`. */
import { grammarOf } from '../../../shared/i18n/grammar.ts';
import { describeSchedule } from '../../../shared/i18n/event-text.ts';
import { assertNever } from '../../../shared/util/assert.ts';
import { english } from '../../../shared/i18n/en.ts';
import { type MessageId, personKeyFrom, type Seq, type TopicId } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import {
  topicNamingIn,
  type DecodedMessage,
  type Payload,
  type PayloadOfKind,
  verifiedPayloadOf,
} from '../../../shared/record/payload.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { originalTypeOf } from '../../../shared/record/housekeeping.ts';
import * as types from '../../../shared/record/record-types.ts';
import { needsAdmin } from '../../../shared/record/record.ts';
import { allowedTopicAt } from '../../../shared/record/roster/rulings.ts';
import { type TopicAssignments, topicOf } from '../../../shared/record/topic.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { describeInfoRecord } from './group-info.ts';
import type { TerminalNames } from './member-names.ts';
import { printable } from './status-lines.ts';
import { votersIn } from '../../../shared/protocol/wire/entry-codec.ts';
import { isHole } from '../../../shared/holes/holes.ts';
import { UNNAMED_PROTOCOL } from '../../../shared/protocol-number.ts';
import { senderLabelOf } from '../../../shared/sender.ts';

/** Size of the cache of sequence numbers. */
const SEQ_CACHE_SIZE = 10_000;

/** What `/log` calls the common kinds of housekeeping. */
const HOUSEKEEPING_NAMES = new Map<number, string>([
  [types.NOTE, 'a sealed note'],
  [types.APPLICATION, "an applicant's details"],
  [types.APPROVAL_REQUEST, 'a join request'],
  [types.APPROVAL_ANSWER, 'the answer to a join request'],
  [types.APPROVAL_WITHDRAWAL, 'the withdrawal of a join request'],
  [types.PUSH, 'a push subscription'],
  [types.REMINDER, 'a reminder'],
]);

export class EntryFormatter {
  readonly #names: TerminalNames;
  readonly #peer: () => Peer | null;
  /** Sequence numbers of recently printed messages, for the edits, replies and reactions that refer to them. */
  readonly #seqs = new Map<MessageId, Seq>();

  constructor(names: TerminalNames, peer: () => Peer | null) {
    this.#names = names;
    this.#peer = peer;
  }

  /** Null for a record that only announces the next message's topic: that message's line shows the topic. */
  entryLine(entry: Entry, peer: Peer, topicAssignments: TopicAssignments): string | null {
    const { body, id, kind, seq } = entry;
    if (kind !== 'message') return `#${seq} -- ${this.#describeProtocolEntry(entry)}`;
    const naming = topicNamingIn(body);
    const assigned = topicOf(topicAssignments, entry, naming);
    const topic = assigned && allowedTopicAt(peer.rulingsFrom(seq), entry, assigned);
    if (naming.kind === 'topic-assignment') return null;
    this.#trackSeq(id, seq);
    const label = topic === undefined ? '' : `[${this.#topicName(topic)}] `;
    return `#${seq} ${label}${this.#lineOfFinal(entry, peer)}`;
  }

  /** The text of a housekeeping entry's line. */
  housekeepingText({ author, body }: Entry): string {
    const [[target], type] = [erasureTargetsOf(body), originalTypeOf(body)];
    const what =
      target === undefined
        ? (HOUSEKEEPING_NAMES.get(type) ?? `a record of type ${type}`)
        : `the erasure of ${this.#referenceTo(target)}`;
    return `housekeeping by the app of ${this.#names.ofKey(author)}: ${what}`;
  }

  #topicName(topic: TopicId): string {
    const topicView = this.#peer()
      ?.status()
      .topics?.find(({ id }) => id === topic);
    return printable(topicView?.name ?? 'a new topic');
  }

  /** Describes a `leader` or a `voters` entry. */
  #describeProtocolEntry(entry: Entry): string {
    const { epoch, kind } = entry;
    if (kind === 'leader') return `${this.#names.ofId(epoch.leader)} leads, epoch ${epoch.number}`;
    const voters = votersIn(entry);
    this.#names.addMissing(voters);
    return `voters: ${voters.map((voter) => this.#names.ofId(voter.id)).join(', ')}`;
  }

  #lineOfFinal(entry: Entry, peer: Peer): string {
    if (isHole(entry)) return '-- missing: a disk was damaged, and no member has given it back yet';
    const { author, id, seq } = entry;
    const payload = verifiedPayloadOf(entry, peer.history.hasValidSignature);
    if (payload.kind === 'mailbox-key' && payload.keys !== null)
      this.#names.introduce(payload.keys.member);
    const hider = payload.kind === 'text' ? peer.history.hiderOf(id) : null;
    if (hider !== null)
      return `${this.#names.ofKey(author)}: (hidden by ${this.#names.ofKey(hider)})`;
    const lacksAdminRights =
      needsAdmin(entry.body) && !peer.rulingsFrom(seq).adminRecordSeqs.has(seq);
    return this.messageLine({
      author: personKeyFrom(author),
      payload: lacksAdminRights ? { kind: 'opaque' } : payload,
    });
  }

  #trackSeq(messageId: MessageId, seq: Seq): void {
    this.#seqs.set(messageId, seq);
    const [oldest] = this.#seqs.size > SEQ_CACHE_SIZE ? this.#seqs.keys() : [];
    if (oldest !== undefined) this.#seqs.delete(oldest);
  }

  #referenceTo(messageId: MessageId): string {
    const seq = this.#seqs.get(messageId);
    return seq === undefined ? 'an earlier message' : `#${seq}`;
  }

  /** A member who changes name is identified by peer id, because the new name may already be on display. */
  messageLine({ author, payload }: Pick<DecodedMessage, 'author' | 'payload'>): string {
    if (payload.kind === 'features')
      return `-- ${this.#names.ofKey(author)}${this.#payloadText(payload)}`;
    const id = this.#names.idOf(author);
    return payload.kind === 'member-name' && id !== undefined
      ? `-- peer ${id} is called ${printable(payload.name)}`
      : `${senderLabelOf(payload, this.#names.ofKey(author))}${this.#payloadText(payload)}`;
  }

  #listRecordText(
    payload: PayloadOfKind<'pick' | 'option' | 'closing' | 'schedule' | 'seat-notice'>,
  ): string {
    const date = 'occurrence' in payload ? `date ${payload.occurrence} of ` : '';
    const list = date + this.#referenceTo(payload.message);
    switch (payload.kind) {
      case 'pick':
        return ` ${payload.isOn ? 'picked' : 'gave back'} option ${payload.option} of ${payload.since === undefined ? '' : 'every date of '}${list}`;
      case 'option':
        return ` added option ${payload.option} to ${list}: ${printable(payload.label)}`;
      case 'closing':
        return ` closed ${list}`;
      case 'schedule':
        return payload.isCancelled
          ? ` cancelled ${list}`
          : ` scheduled ${list} for ${printable(describeSchedule(payload.schedule, 'here', payload.endsWith))}`;
      case 'seat-notice':
        return ` says that ${this.#names.ofKey(payload.who)} has moved up to a seat on ${list}`;
    }
  }

  #messageText(payload: PayloadOfKind<'text'>): string {
    const replyLabel =
      payload.replyTo === undefined ? '' : ` (to ${this.#referenceTo(payload.replyTo)})`;
    const { replyTo, thread } = payload;
    const namesThread = thread !== undefined && (thread !== replyTo || payload.isThreadOnly);
    const threadLabel = namesThread ? ` (in the thread of ${this.#referenceTo(thread)})` : '';
    const head = `${threadLabel}${replyLabel}${payload.mayBeForged ? ' (not signed)' : ''}:`;
    if (payload.file === undefined) return `${head} ${printable(payload.text)}`;
    const { name, size } = payload.file;
    const file = `${head} [${printable(name)}, ${english.files.size(size)}]`;
    return payload.text === '' ? file : `${file} ${printable(payload.text)}`;
  }

  /** The text that follows the author's name. */
  #payloadText(payload: Payload): string {
    switch (payload.kind) {
      case 'text':
        return this.#messageText(payload);
      case 'edit':
        return ` edited ${this.#referenceTo(payload.message)}: ${printable(payload.text)}`;
      case 'reaction': {
        const target = this.#referenceTo(payload.message);
        return payload.isOn
          ? ` ${payload.emoji} to ${target}`
          : ` took back ${payload.emoji} from ${target}`;
      }
      case 'link-preview': {
        const { message, preview } = payload;
        return ` added a preview to ${this.#referenceTo(message)}: ${printable(preview.title)}`;
      }
      case 'reduced-picture':
        return ` added a smaller copy of the picture in ${this.#referenceTo(payload.message)}`;
      case 'deletion':
        return ` deleted ${this.#referenceTo(payload.message)}`;
      case 'description':
      case 'group-info':
        return describeInfoRecord(payload, (id) => this.#referenceTo(id));
      case 'hiding':
        return ` ${payload.isHidden ? 'has hidden' : 'shows again'} ${this.#referenceTo(payload.message)}`;
      case 'pick':
      case 'option':
      case 'closing':
      case 'schedule':
      case 'seat-notice':
        return this.#listRecordText(payload);
      case 'call':
        return ` ended a call: ${payload.reason ?? payload.outcome}, ${payload.seconds} s`;
      case 'topic-assignment':
        return ` writes in ${this.#topicName(payload.topic)}`;
      case 'move':
        return ` moved ${this.#referenceTo(payload.message)} ${payload.topic === null ? 'out of its topic' : `to ${this.#topicName(payload.topic)}`}`;
      case 'topic':
        if ('name' in payload)
          return ` ${payload.verb === 'open' ? 'opened the topic' : 'renamed a topic to'} ${printable(payload.name)}`;
        if (payload.verb === 'announce')
          return ` reserved the topic ${this.#topicName(payload.topic)} for announcements`;
        return ` ${payload.verb === 'close' ? 'closed' : 'reopened'} the topic ${this.#topicName(payload.topic)}`;
      case 'lifetime':
        return payload.seconds === 0
          ? ' lets new messages stay'
          : ` lets new messages disappear after ${grammarOf('en-GB').duration(payload.seconds)}`;
      case 'erased':
        if (payload.isExpired) return ': (disappeared)';
        return payload.by ? `: (deleted by ${this.#names.ofKey(payload.by)})` : ': (deleted)';
      case 'group-name':
        return ` named the group ${printable(payload.name)}`;
      case 'member-name':
        return ` took the name ${printable(payload.name)}`;
      case 'member-picture':
        return payload.picture === null ? ' removed their picture' : ' has a new picture';
      case 'departure':
        return ' has left the group for good';
      case 'invite':
        return ` made an invite${payload.device === undefined ? '' : ' for another device'}`;
      case 'admission':
        return payload.invite.device === undefined ? ' let somebody in' : ' let a linked device in';
      case 'revocation':
        return ' took back an invite';
      case 'removal':
        return ' removed somebody';
      case 'replacement':
        return ` confirmed the new device of ${this.#names.ofKey(payload.who)}`;
      case 'retirement':
        return ' retired a device';
      case 'appointment':
        return ' changed who is an admin';
      case 'mailbox':
      case 'mailbox-key':
      case 'file-servers':
        return describeMailboxRecord(payload);
      case 'reach':
        return payload.isAnywhere
          ? ' made the group work from anywhere; --anywhere lets members elsewhere connect to this peer'
          : ' made the group work in one network only';
      case 'learner':
        return payload.isLearner ? ' recorded a member without a vote' : ' asks for a vote';
      case 'browsers':
        return payload.isAllowed ? ' allowed browsers' : ' forbade browsers';
      case 'invite-restriction':
        return ` left it to ${payload.isOn ? 'admins' : 'all members'} to let people in`;
      case 'blob-pointer':
        return ' left a file on the file servers';
      case 'checkpoint':
        return ' vouched for a new voter';
      case 'features':
        return describeProtocol(payload.protocol);
      case 'unknown':
        return ' sent something that needs a newer Lockstep';
      case 'opaque':
        return ' sent something that has no effect here';
      default:
        return assertNever(payload, 'record');
    }
  }
}

function describeProtocol(protocol: number): string {
  return protocol === UNNAMED_PROTOCOL ? ' runs an older protocol' : ` runs protocol ${protocol}`;
}

function describeMailboxRecord(
  payload: PayloadOfKind<'mailbox' | 'mailbox-key' | 'file-servers'>,
): string {
  switch (payload.kind) {
    case 'mailbox':
      return payload.relays.length === 0
        ? ' switched the mailbox off'
        : ' chose relays for the mailbox';
    case 'mailbox-key':
      return payload.keys === null
        ? ' stays out of the mailbox'
        : ' published keys for the mailbox';
    case 'file-servers':
      return payload.servers.length === 0
        ? ' switched the file servers off'
        : ' chose file servers';
  }
}
