/**
 * Repeats this device's decisions that an older record has overruled (shared/recovery/overruled.ts). What is due follows from the log, so
 * a device that was closed meanwhile repeats at its next start.
 */
import type { PictureRecord } from '../../../shared/group-info/group-info.ts';
import type { MessageId, PeerKey, PersonKey } from '../../../shared/model.ts';
import type { DurableState } from '../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { type Payload, payloadOf, type PayloadOfKind } from '../../../shared/record/payload.ts';
import { ADMIN_GROUP_INFO, GROUP_INFO } from '../../../shared/record/record-types.ts';
import {
  decodeRecord,
  isAmendment,
  isControlRecord,
  timeOfId,
} from '../../../shared/record/record.ts';
import { choiceSubjectOf, subjectsOf } from './subjects.ts';
import {
  type Decision,
  type Overruled,
  REPEAT_AGE_MAX_MS,
} from '../../../shared/recovery/overruled.ts';
import { wallNow } from '../../util/clock.ts';
import type { CascadingDeletion } from '../commands/cascading-deletion.ts';
import type { ListIndex } from '../commands/list-index.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import {
  ControlDecisions,
  type DecisionsDeps,
  readMessageDecisions,
  scopeOf,
} from './decisions.ts';

export interface RepeaterDeps
  extends DecisionsDeps, Pick<ServiceParts, 'guard' | 'lifecycle' | 'outbox' | 'status'> {
  readonly cascadingDeletion: Pick<CascadingDeletion, 'isDeleted'>;
  readonly listIndex: Pick<ListIndex, 'listStateOf'>;
  /** Whether this peer doubts its own log. */
  readonly isInDoubt: () => boolean;
}

interface OwnedPicture {
  /** Null for the group. */
  readonly of: PersonKey | null;
  readonly picture: PictureRecord;
}

interface Repeat {
  readonly type: number;
  readonly content: Uint8Array;
  readonly payload: Payload;
  readonly decision: Decision;
  readonly overruling: MessageId;
}

export class Repeater implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: RepeaterDeps;
  readonly #controls: ControlDecisions;
  /** The messages with an amendment that is older than a record of this device before it. */
  readonly #suspects = new Set<MessageId>();
  /** The overruling records that need no repeat any more. */
  readonly #answered = new Set<MessageId>();
  /** The pictures that this device has set, by subject, until a later decision. */
  readonly #pictures = new Map<string, OwnedPicture>();
  #newestOwnAt = 0;
  /** Whether a decision has arrived since the last check began. */
  #needsCheck = false;
  #isChecking = false;

  constructor(deps: RepeaterDeps) {
    this.#deps = deps;
    this.#controls = new ControlDecisions(deps);
  }

  /** Call after the replay, which has no amendments. The log's tail has those that the last run may have left unanswered. */
  resume({ commitIndex, lastOwn, tail }: DurableState): void {
    for (const entry of tail)
      if (entry.kind === 'message' && entry.seq <= commitIndex) this.#trackTime(entry);
    if (lastOwn !== null) this.#newestOwnAt = Math.max(this.#newestOwnAt, timeOfId(lastOwn));
  }

  apply(message: Message, { entry, isReplay }: MessageArrival): void {
    const { group } = this.#deps;
    const scope = scopeOf(message, group);
    if (scope === null) return;
    this.#needsCheck = true;
    if (entry !== null && !isReplay) this.#trackTime(entry);
    if (scope !== 'control') return;
    const payload = payloadOf(message.body);
    const [subject] = subjectsOf(payload, group.personOf(message.author));
    if (subject === undefined) return;
    const isOwn = message.author === group.self;
    if (entry === null) {
      const replaced = isOwn ? this.#pictures.get(subject) : undefined;
      if (replaced !== undefined && replaced.picture.at < message.sentAt)
        this.#pictures.delete(subject);
    } else if (this.#controls.apply(entry, payload)) this.#trackPicture(entry, payload, subject);
    else if (isOwn) this.#giveUp(subject);
  }

  /** A void repeat is not tried again. */
  #giveUp(subject: string): void {
    const overruling = this.#controls.overruled.lastOn(subject);
    if (overruling !== null) this.#answered.add(overruling.id);
  }

  #trackTime(entry: Entry): void {
    const { group } = this.#deps;
    if (entry.sentAt < this.#newestOwnAt && scopeOf(entry, group) === 'message') {
      const payload = payloadOf(entry.body);
      if ('message' in payload) this.#suspects.add(payload.message);
      this.#needsCheck = true;
    }
    if (entry.author === group.self) this.#newestOwnAt = Math.max(this.#newestOwnAt, entry.sentAt);
  }

  #trackPicture({ author, body, id, sentAt }: Entry, payload: Payload, subject: string): void {
    const { self, selfPerson } = this.#deps.group;
    if (this.#controls.overruled.latestOn(subject)?.id !== id) return;
    this.#pictures.delete(subject);
    const change = payload.kind === 'group-info' ? payload.change : payload;
    if (author !== self || !('picture' in change) || change.picture === null) return;
    if (!('digest' in change.picture)) return;
    const salt = Uint8Array.from(decodeRecord(body)?.salt ?? []);
    this.#pictures.set(subject, {
      of: payload.kind === 'group-info' ? null : selfPerson,
      picture: { ...change.picture, message: id, device: self, by: selfPerson, at: sentAt, salt },
    });
  }

  /** Whether `device` has yet to repeat this control record. */
  isRepeatDue(device: PeerKey, record: MessageId): boolean {
    return this.#controls.overruled.dueRepeats(device, wallNow()).some(({ id }) => id === record);
  }

  /** The pictures whose files a repeat may need. */
  picturesToKeep(): readonly OwnedPicture[] {
    const oldest = wallNow() - REPEAT_AGE_MAX_MS;
    return [...this.#pictures.values()].filter(({ picture }) => picture.at > oldest);
  }

  afterTurn(): void {
    if (!this.#needsCheck || this.#isChecking) return;
    const isDue = this.#suspects.size > 0 || this.#dueIn(this.#controls.overruled).length > 0;
    if (!isDue) this.#needsCheck = false;
    if (!isDue || !this.#isUpToDate) return;
    this.#needsCheck = false;
    this.#isChecking = true;
    this.#deps.guard(async () => {
      await this.#check();
      this.#isChecking = false;
      this.afterTurn();
    });
  }

  /** A peer that is behind may lack a later decision, or its own repeat. */
  get #isUpToDate(): boolean {
    const { isInDoubt, lifecycle, outbox, runner, status } = this.#deps;
    if (lifecycle.rejectsCommands || !runner.isCaughtUp || outbox.notYetDurableCount > 0)
      return false;
    const { diverged, mailbox } = status.current();
    const awaitsMail = mailbox?.isFetching === true || mailbox?.historyFraction !== undefined;
    return !diverged && !awaitsMail && !isInDoubt();
  }

  #dueIn(overruled: Overruled): readonly Decision[] {
    return overruled
      .dueRepeats(this.#deps.group.self, wallNow())
      .filter(({ subject }) => !this.#answered.has(overruled.lastOn(subject)?.id ?? ''));
  }

  async #check(): Promise<void> {
    const suspects = [...this.#suspects];
    const ofMessages = await readMessageDecisions(this.#deps, suspects);
    const repeats: Repeat[] = [];
    for (const overruled of [this.#controls.overruled, ofMessages]) {
      for (const decision of this.#dueIn(overruled)) {
        const repeat = await this.#repeatOf(decision, overruled);
        if (repeat !== null) repeats.push(repeat);
      }
    }
    this.#needsCheck ||= !this.#isUpToDate;
    if (this.#needsCheck) return;
    for (const message of suspects) this.#suspects.delete(message);
    if (repeats.length > 0) this.#write(repeats, suspects);
  }

  #write(repeats: readonly Repeat[], suspects: readonly MessageId[]): void {
    const { group, outbox } = this.#deps;
    const pending = this.#pendingSubjects();
    const written = new Set<MessageId>();
    for (const { content, decision, overruling, payload, type } of repeats) {
      if (subjectsOf(payload, group.selfPerson).some((subject) => pending.has(subject))) {
        if ('message' in payload && suspects.includes(payload.message))
          this.#suspects.add(payload.message);
        continue;
      }
      this.#answered.add(overruling);
      if (written.has(decision.id)) continue;
      written.add(decision.id);
      void outbox.repeat({ type, content }, Math.max(wallNow(), decision.sentAt + 1));
    }
  }

  /** The subjects that a pending record is about to decide. Its commit brings the next check. */
  #pendingSubjects(): ReadonlySet<string> {
    const pending = this.#deps.history.pending(
      (body) => isControlRecord(body) || isAmendment(body),
    );
    return new Set(
      pending.flatMap(({ author, isDetached, payload }) =>
        isDetached === true ? [] : subjectsOf(payload, author),
      ),
    );
  }

  /** The record that repeats a decision; null if none should be written now. */
  async #repeatOf(decision: Decision, overruled: Overruled): Promise<Repeat | null> {
    const overruling = overruled.lastOn(decision.subject);
    const entry = await this.#entryOf(decision.id);
    const record = entry && decodeRecord(entry.body);
    if (overruling === null || !entry || !record) return null;
    if (overruling.author === decision.author && (await this.#follows(overruling.id, entry))) {
      this.#answered.add(overruling.id);
      return null;
    }
    const payload = payloadOf(entry.body);
    if (!(await this.#mayRepeat(entry, payload, decision))) return null;
    const type = payload.kind === 'group-info' ? this.#infoTypeFor(payload) : record.type;
    if (type === null) return null;
    return { type, content: record.content, payload, decision, overruling: overruling.id };
  }

  async #entryOf(message: MessageId): Promise<Entry | undefined> {
    return (await this.#deps.history.read({ only: { message }, from: 1, to: Infinity }))[0];
  }

  /** Whether a record was written after `earlier`, whatever its time says: its author's clock was set back. */
  async #follows(later: MessageId, earlier: Entry): Promise<boolean> {
    let entry = await this.#entryOf(later);
    while (entry !== undefined && entry.seq > earlier.seq)
      entry = entry.after === null ? undefined : await this.#entryOf(entry.after);
    return entry?.id === earlier.id;
  }

  async #mayRepeat(entry: Entry, payload: Payload, decision: Decision): Promise<boolean> {
    const { cascadingDeletion, directories, group } = this.#deps;
    if (!group.roster.isCurrentMember(group.self)) return false;
    if ('message' in payload && (await cascadingDeletion.isDeleted(payload.message))) return false;
    switch (payload.kind) {
      case 'opaque':
        return false;
      case 'appointment':
        return payload.isAdmin
          ? group.isAdmin && group.roster.isPersonAuthorised(payload.who)
          : group.roster.mayRemoveOrDemote(group.self, payload.who);
      case 'browsers':
        return group.isAdmin;
      case 'topic':
        return (
          group.isAdmin ||
          directories.topics.all.some(
            ({ by, id }) => id === payload.topic && group.isSelfPerson(by),
          )
        );
      case 'pick':
        return this.#isPickWanted(payload, decision);
      case 'group-info':
        return true;
      default:
        return group.roster.permits(entry);
    }
  }

  /** On a single-choice list a pick ends the others, so only the user's latest is repeated. */
  async #isPickWanted(pick: PayloadOfKind<'pick'>, { subject, value }: Decision): Promise<boolean> {
    const { group, listIndex } = this.#deps;
    const list = (await listIndex.listStateOf(pick.message))?.list;
    if (list === undefined || list.isClosed) return false;
    if (!list.isSingle) return subject !== choiceSubjectOf(pick, group.selfPerson);
    return subjectsOf(pick, group.selfPerson).every(
      (each) => this.#controls.overruled.latestOn(each)?.value === value,
    );
  }

  /** The group info may have been restricted or freed since. Null if the user may not change it. */
  #infoTypeFor({ change }: PayloadOfKind<'group-info'>): number | null {
    const { group, status } = this.#deps;
    if (status.current().infoRestricted !== true && change.verb !== 'restrict') return GROUP_INFO;
    return group.isAdmin ? ADMIN_GROUP_INFO : null;
  }
}
