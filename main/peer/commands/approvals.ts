/**
 * A member's side of approval invites: records the requests that reach this peer, lists those that its user may answer, and writes the
 * answers. All state is in the log, so a request outlasts restarts, and one answer ends it everywhere.
 */
import { INVITE_GRACE_MS, isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import type { MessageId, PeerError, PeerKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import * as types from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { type Application, applicationIn, encodeApplication } from '../../../shared/application.ts';
import {
  approvalKeyOf,
  approvalRecordIn,
  type ApprovalState,
  type ApprovalSubject,
} from '../../../shared/record/roster/approvals.ts';
import { type Applicant, RING_PAUSE_MS } from '../../../shared/status/applicants.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import type { ReceivedApplication, ReceivedWithdrawal } from '../admission/admission-control.ts';
import type { ApprovalVerdict } from '../admission/admission-refusals.ts';
import { badCommand, CLOSED_BEFORE_STORED } from '../command-errors.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import { admissionFromBearerInvite, bearerInviteOf, createInvite } from '../keys/invite.ts';
import type { MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import { GROUP_FULL } from '../services/refusal-handler.ts';

/** Any holder of a link can ask under any number of keys, so one invite has room for this many waiting requests, and this many declined or withdrawn ones. */
const WAITING_MAX = 100;
const DECLINED_MAX = 1_000;
/** How often one request is recorded, as its applicant writes more. */
const APPLICATIONS_MAX = 6;

type Outcome = Exclude<ApprovalState['answer'], 'withdrawn'>;

/** What applicants are to be told: this peer's answers, and the requests that have ended without one. */
export type ApprovalNews =
  | { readonly kind: 'admitted'; readonly applications: readonly Application[] }
  | { readonly kind: 'declined' | 'ended'; readonly requests: readonly ApprovalSubject[] };

export interface ApprovalsDeps extends Pick<
  ServiceParts,
  | 'directories'
  | 'group'
  | 'guard'
  | 'history'
  | 'missingRecords'
  | 'identity'
  | 'lifecycle'
  | 'outbox'
  | 'runner'
  | 'status'
> {
  readonly onNews: (news: ApprovalNews) => void;
}

export class Approvals implements MessageListener, StatusExtension {
  readonly wantsPlainTexts = false;
  readonly #deps: ApprovalsDeps;
  /** The newest readable application of each waiting request, by {@link approvalKeyOf}. */
  #applications = new Map<string, Application>();
  /** The applications that neither the device that has recorded them nor this one has deleted. */
  readonly #undeleted = new Map<MessageId, ApprovalSubject & { readonly recorder: PeerKey }>();
  /** The requests whose record is on its way to the disk, and so not in the roster yet. */
  readonly #writing = new Map<string, ApprovalSubject>();
  #rungAt = 0;
  #isOutdated = false;
  /** When the next waiting request expires, which no record says. By the wall clock. */
  #expiresAt = Infinity;
  #loading: Promise<void> = Promise.resolve();

  constructor(deps: ApprovalsDeps) {
    this.#deps = deps;
  }

  /** Records a request whose signatures the caller has verified, unless the log has all that it says. */
  async receive({ application, hasRung, invite }: ReceivedApplication): Promise<ApprovalVerdict> {
    const { directories, group, runner } = this.#deps;
    await this.#loading;
    const subject = { invite, applicant: application.member.key };
    const known = group.roster.approvals.get(approvalKeyOf(subject));
    if (known?.answer === 'declined' || known?.answer === 'withdrawn') return known.answer;
    if (!runner.isCaughtUp || this.#writing.has(approvalKeyOf(subject))) return 'later';
    if (known === undefined) {
      if (directories.mail.isFull(group.roster)) return 'full';
      if (!this.#hasRoomAt(invite)) return 'later';
      const rings = !hasRung && Math.abs(wallNow() - this.#rungAt) > RING_PAUSE_MS;
      return (await this.#record(subject, application, rings)) ? 'recorded' : 'later';
    }
    const recorded = this.#applications.get(approvalKeyOf(subject));
    const merged = recorded === undefined ? application : withNews(recorded, application);
    if (merged !== null && this.#isWaiting(known) && known.applications.length < APPLICATIONS_MAX)
      await this.#record(subject, merged, false);
    return 'recorded';
  }

  /** Records a withdrawal whose signatures the caller has verified. It may come before its request, which another member may have. */
  async withdraw(withdrawal: ReceivedWithdrawal): Promise<ApprovalVerdict> {
    const { group, outbox, runner } = this.#deps;
    const key = approvalKeyOf(withdrawal);
    const known = group.roster.approvals.get(key);
    if (known !== undefined && known.answer !== null) return 'withdrawn';
    if (!runner.isCaughtUp || this.#writing.has(key)) return 'later';
    if (known === undefined && !this.#hasRoomAt(withdrawal.invite)) return 'later';
    this.#writing.set(key, withdrawal);
    const isStored = await outbox.sendWithoutEvent(types.APPROVAL_WITHDRAWAL, withdrawal);
    this.#writing.delete(key);
    return isStored ? 'withdrawn' : 'later';
  }

  #hasRoomAt(key: string): boolean {
    const all = [...this.#deps.group.roster.approvals.values()].filter((at) => at.invite === key);
    const writing = [...this.#writing.values()].filter(({ invite }) => invite === key);
    const count = (answer: ApprovalState['answer']): number =>
      all.filter((request) => request.answer === answer).length;
    return (
      count(null) + writing.length < WAITING_MAX &&
      count('declined') + count('withdrawn') < DECLINED_MAX
    );
  }

  async #record(
    subject: ApprovalSubject,
    application: Application,
    rings: boolean,
  ): Promise<boolean> {
    const { outbox } = this.#deps;
    if (rings) this.#rungAt = wallNow();
    this.#writing.set(approvalKeyOf(subject), subject);
    void outbox.sendWithoutEvent(types.APPLICATION, encodeApplication(application));
    const isStored = await outbox.sendWithoutEvent(types.APPROVAL_REQUEST, { ...subject, rings });
    this.#writing.delete(approvalKeyOf(subject));
    return isStored;
  }

  /**
   * Admits or declines applicants. Those whose request has ended meanwhile are skipped, and the newest go on waiting if the mailbox has no
   * room for all. Resolves once the answers are durable.
   */
  async answerApplicants(
    answer: {
      readonly applicants: readonly PeerKey[];
      readonly isAccepted: boolean;
    } & Tapped,
  ): Promise<Result<null, PeerError>> {
    const { directories, group, onNews, outbox } = this.#deps;
    const { applicants, isAccepted: isAdmitted } = answer;
    await this.#loading;
    const named = this.#answerable().filter(({ applicant }) => applicants.includes(applicant));
    if (named.length === 0) return badCommand('unknown-request', 'no such request is waiting');
    const places = isAdmitted ? directories.mail.freePlaces(group.roster) : Infinity;
    const fitting = [...new Set(named.map(({ applicant }) => applicant))].slice(0, places);
    const chosen = named.filter(({ applicant }) => fitting.includes(applicant));
    if (chosen.length === 0) return err(GROUP_FULL);
    const admitted = isAdmitted ? oneForEach(chosen).map(({ application }) => application) : [];
    // Nothing is awaited between these records, so they share one write.
    for (const application of admitted) this.#admit(application);
    const answers = chosen.map(({ applicant, invite }, at) =>
      outbox.sendWithoutEvent(
        types.APPROVAL_ANSWER,
        { applicant, invite, isAdmitted },
        wallNow(),
        at === 0 ? answer.tap : undefined,
      ),
    );
    if ((await Promise.all(answers)).includes(false)) return err(CLOSED_BEFORE_STORED);
    onNews(
      isAdmitted
        ? { kind: 'admitted', applications: admitted }
        : { kind: 'declined', requests: chosen },
    );
    return chosen.length < named.length ? err(GROUP_FULL) : ok(null);
  }

  /** Writes an ordinary admission, with a single-use invite that no link has. `LearnerDirectory` requires that LEARNER comes next. */
  #admit({ isLearner, keys, member }: Application): void {
    const { identity, outbox } = this.#deps;
    const invite = bearerInviteOf(identity, createInvite(identity, { until: 0, uses: 1 }));
    const admission = admissionFromBearerInvite(invite, member.key);
    void outbox.sendWithoutEvent(types.ADMISSION, admission);
    if (isLearner) void outbox.sendWithoutEvent(types.LEARNER, { member, isLearner });
    if (keys !== undefined) void outbox.sendWithoutEvent(types.MAILBOX_KEY, { keys });
  }

  /** How a request has ended; null if nobody has answered it. */
  outcomeFor({ invite, key }: Applicant): Outcome {
    return this.#outcomeOf({ invite, applicant: key });
  }

  #outcomeOf({ applicant, invite }: ApprovalSubject): Outcome {
    const { admittedDevices, approvals } = this.#deps.group.roster;
    if (admittedDevices.has(applicant)) return 'admitted';
    const answer = approvals.get(approvalKeyOf({ invite, applicant }))?.answer ?? null;
    return answer === 'withdrawn' ? null : answer;
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#applications.size === 0) return status;
    const applicants = oneForEach(this.#answerable()).map(
      ({ applicant, application, askedAt, invite }): Applicant => {
        const { firstMessage: message, member } = application;
        return { key: applicant, invite, name: member.name, message, askedAt };
      },
    );
    return applicants.length === 0 ? status : { ...status, applicants };
  }

  #answerable(): readonly (ApprovalState & { readonly application: Application })[] {
    const { group, lifecycle } = this.#deps;
    if (lifecycle.isReadOnly || !group.mayInvite) return [];
    return [...this.#applications].flatMap(([key, application]) => {
      const request = group.roster.approvals.get(key);
      if (request === undefined || !this.#isWaiting(request)) return [];
      const mayAnswer = group.roster.answerersOf(request.invite).includes(group.selfPerson);
      return mayAnswer ? { ...request, application } : [];
    });
  }

  #isWaiting({ answer, applicant, invite: key }: ApprovalState): boolean {
    const { roster } = this.#deps.group;
    const invite = roster.invites.get(key);
    if (answer !== null || invite === undefined || roster.admittedDevices.has(applicant))
      return false;
    return isUsableWithinGrace(invite, wallNow()) && roster.isMakerEntitled(invite);
  }

  apply({ after, author, body, sentAt }: Message): void {
    const record = approvalRecordIn(body);
    const isOwn = author === this.#deps.group.self;
    if (record?.kind === 'approval-request') {
      if (record.rings) this.#rungAt = sentAt;
      if (after !== null) this.#undeleted.set(after, { ...record, recorder: author });
    }
    for (const id of erasureTargetsOf(body))
      if (isOwn || this.#undeleted.get(id)?.recorder === author) this.#undeleted.delete(id);
    const type = recordTypeOf(body);
    this.#isOutdated ||=
      type === types.APPLICATION || type === types.DEPARTURE || types.hasTrait(type, 'membership');
  }

  afterTurn(): void {
    const { group, guard, runner } = this.#deps;
    this.#isOutdated ||= wallNow() > this.#expiresAt;
    if (!this.#isOutdated || group.roster.approvals.size === 0 || !runner.isCaughtUp) return;
    this.#isOutdated = false;
    this.#expiresAt = [...group.roster.approvals.values()]
      .filter((request) => this.#isWaiting(request))
      .map(({ invite }) => (group.roster.invites.get(invite)?.until || Infinity) + INVITE_GRACE_MS)
      .reduce((a, b) => Math.min(a, b), Infinity);
    this.#deleteEnded();
    const loading = this.#loading.then(() => this.#load());
    this.#loading = loading;
    guard(() => loading);
  }

  /** A stranger's name and words stay in no log once they are answered. An admin deletes them in place of a recorder that is out, and as soon as they are withdrawn. */
  #deleteEnded(): void {
    const { group, guard, missingRecords, outbox } = this.#deps;
    const { approvals, departed, excluded } = group.roster;
    for (const [id, { recorder, ...subject }] of this.#undeleted) {
      const isOwn = recorder === group.self;
      const request = approvals.get(approvalKeyOf(subject));
      const cannotWait =
        request?.answer === 'withdrawn' || excluded.has(recorder) || departed.has(recorder);
      if (!isOwn && !(group.isAdmin && cannotWait)) continue;
      if (request !== undefined && this.#isWaiting(request)) continue;
      // An unanswered request looks ended if a hole has its invite.
      if (missingRecords.exists((request?.answer ?? null) !== null) === 'unknown') continue;
      this.#undeleted.delete(id);
      if (isOwn) void outbox.sendWithoutEvent(types.DELETION, { message: id });
      else if (!group.roster.adminDeletions.has(id)) guard(() => this.#deleteAsAdmin(id));
    }
  }

  /** A request can follow any record of its author, so this checks that it is an application. */
  async #deleteAsAdmin(message: MessageId): Promise<void> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(message);
    if (found === null || applicationIn(found.body) === null) return;
    const deletion = { message, by: group.self, additions: [] };
    await outbox.sendWithoutEvent(types.ADMIN_DELETION, deletion);
  }

  async #load(): Promise<void> {
    const { group, history, onNews, status } = this.#deps;
    const loaded = new Map<string, Application>();
    for (const [key, request] of group.roster.approvals) {
      for (const id of this.#isWaiting(request) ? request.applications : []) {
        const found = await history.find(id);
        const next = found && applicationIn(found.body);
        if (next?.member.key !== request.applicant) continue;
        const before = loaded.get(key);
        loaded.set(key, before === undefined ? next : (withNews(before, next) ?? before));
      }
    }
    const ended = [...this.#applications.keys()]
      .flatMap((key) => group.roster.approvals.get(key) ?? [])
      .filter(
        (request) =>
          !this.#isWaiting(request) && request.answer === null && this.#outcomeOf(request) === null,
      );
    if (ended.length > 0) onNews({ kind: 'ended', requests: ended });
    this.#applications = loaded;
    status.invalidate();
  }
}

/** An applicant may have asked with two invites. */
function oneForEach<Request extends ApprovalSubject>(all: readonly Request[]): readonly Request[] {
  return [...new Map(all.map((request) => [request.applicant, request])).values()];
}

/** `recorded` with what `received` adds to it; null if that is nothing. The name stays, so that nobody is admitted under another than was shown. */
function withNews(recorded: Application, received: Application): Application | null {
  const merged: Application = {
    ...recorded,
    firstMessage: recorded.firstMessage || received.firstMessage,
    keys: recorded.keys ?? received.keys,
    signed:
      (received.signed?.version ?? 0) > (recorded.signed?.version ?? 0)
        ? received.signed
        : recorded.signed,
    greetings:
      received.greetings.length > recorded.greetings.length
        ? received.greetings
        : recorded.greetings,
  };
  const fields = ['firstMessage', 'keys', 'signed', 'greetings'] as const;
  return fields.some((field) => merged[field] !== recorded[field]) ? merged : null;
}
