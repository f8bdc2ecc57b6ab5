/** A member's side of joining by mail: watches the invites' tags, and admits or refuses the peers whose requests it finds. */
import { INVITE_GRACE_MS, isUsableWithinGrace } from '../../../../shared/invites/grace.ts';
import { isLowOrderKey } from '../../../../shared/mailbox/low-order-keys.ts';
import { staggerMsOf } from '../../../../shared/mailbox/planner.ts';
import type { InviteKey, PeerKey } from '../../../../shared/model.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { admissionTypeOf } from '../../../../shared/record/membership.ts';
import { LEARNER, MAILBOX_KEY } from '../../../../shared/record/record-types.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import type { Application } from '../../../../shared/application.ts';
import { approvalKeyOf } from '../../../../shared/record/roster/approvals.ts';
import type { InviteState } from '../../../../shared/record/roster/roster-state.ts';
import { orderBacklog } from '../../../../shared/view/backlog-order.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import { isAnswered } from '../../admission/turned-away-log.ts';
import type { Approvals } from '../../commands/approvals.ts';
import type { GroupParts } from '../../group/parts.ts';
import { lineageOf } from '../../keys/group-id.ts';
import type { RelayEvent } from '../../network/nostr-relays.ts';
import { Sealer } from '../../sealing/envelope.ts';
import type { MailStore } from '../mail-store.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { MailRefusal } from './join-refusal-mail.ts';
import {
  isAuthenticRequest,
  type JoinRequest,
  openJoinRequest,
  type Rendezvous,
  rendezvousOf,
} from './join-request.ts';

/** Only this many invites are watched: the newest ones. */
const INVITES_MAX = 64;
/** The maximum number of ended invites, such as revoked ones, that are watched. They are watched only to refuse their join requests. */
const ENDED_INVITES_MAX = 16;
/** The most requests with one invite that wait for a decision. Any holder of a link can post requests. */
const REQUESTS_MAX = 256;
/** Other members may be reading a request younger than this at the same moment, so each member handles it after a staggered delay. */
const LIVE_REQUEST_AGE_MS_MAX = 60_000;

export interface MailAdmitterDeps extends Pick<
  GroupParts,
  'directories' | 'group' | 'missingRecords' | 'onlinePeers' | 'outbox' | 'runner'
> {
  readonly approvals: Pick<Approvals, 'receive' | 'withdraw'>;
  readonly topology: Pick<MailTopology, 'isForbiddenBrowser' | 'mailGroup'>;
  readonly mailStore: Pick<MailStore, 'data' | 'trackInvitedTo' | 'trackWeeklyKey'>;
  /** A browser's request was refused, because browsers are forbidden. */
  readonly onBrowserBanned: () => void;
  /** A request was refused. */
  readonly onTurnedAway: (request: ReceivedRequest, why: MailRefusal) => void;
  /** A request with an approval invite waits for an answer, or is declined. */
  readonly onApplied: (request: ReceivedRequest, state: 'recorded' | 'declined') => void;
  /** The device is admitted: by this peer just now (`isByThisPeer`), or earlier. */
  readonly onAdmitted: (
    device: PeerKey,
    request: Pick<JoinRequest, 'signed' | 'subscription'>,
    isByThisPeer: boolean,
  ) => void;
}

/** An invite's link carries the id that the group had when it was shown, so each invite has a rendezvous for every id. */
type WatchedRendezvous = Rendezvous & {
  readonly inviteKey: InviteKey;
  readonly groupId: Uint8Array;
  /** Opens the requests with an approval invite. */
  readonly approval: Sealer | undefined;
};

type ReceivedRequest = JoinRequest & {
  readonly groupId: Uint8Array;
  readonly createdAt: number;
  /** The time of the peer's oldest request, so that a repost does not cost it its place in line. */
  readonly firstAt: number;
  readonly dueAt: number;
};

type Greeter = Pick<Application, 'greetings' | 'member'>;

function isLive({ createdAt }: Pick<ReceivedRequest, 'createdAt'>): boolean {
  return Math.abs(wallNow() - createdAt) < LIVE_REQUEST_AGE_MS_MAX;
}

/** Merges two requests of one peer. A joining peer reposts for each greeting or subscription, and relays serve events in any order. */
function mergeRequests(a: ReceivedRequest, b: ReceivedRequest): ReceivedRequest {
  const [newer, older] = a.createdAt >= b.createdAt ? [a, b] : [b, a];
  const { greetings } = newer.greetings.length >= older.greetings.length ? newer : older;
  return {
    ...newer,
    greetings,
    firstAt: Math.min(a.firstAt, b.firstAt),
    dueAt: Math.min(a.dueAt, b.dueAt),
    signed: newer.signed ?? older.signed,
    subscription: newer.subscription ?? older.subscription,
    withdrawal: newer.withdrawal ?? older.withdrawal,
  };
}

export class MailAdmitter {
  readonly #deps: MailAdmitterDeps;
  /** By tag. */
  #rendezvousByTag = new Map<string, WatchedRendezvous>();
  #rendezvousByInvite = new Map<InviteKey, readonly WatchedRendezvous[]>();
  /** The invites through which a peer can still be admitted. */
  #openInvites: ReadonlySet<InviteKey> = new Set();
  readonly #requests = new Map<PeerKey, ReceivedRequest>();
  /** The peers that have withdrawn lately. A slower relay may still serve their requests. */
  readonly #withdrawn = new Set<PeerKey>();
  #isAdmitting = false;
  /** False until the first `admit`. Requests read before then get no delay, because a join push may be why the user opened the app. */
  #hasReadBacklog = false;

  constructor(deps: MailAdmitterDeps) {
    this.#deps = deps;
  }

  /** Updates the watched tags, and returns them. A peer without the history admits nobody, and nor does one whose invites may have ended. */
  tags(): readonly string[] {
    const { group, mailStore, runner } = this.#deps;
    const { knownGroup, roster } = group;
    const hasHistory = runner.commitIndex >= Math.max(1, mailStore.data.coveredTo);
    const wall = wallNow();
    // An invite's maker watches it even after the grace period, because a joining peer repeats its request until it is answered.
    const invites = [...roster.invites.values()].filter(
      ({ maker, until }) => until === 0 || maker === group.self || until > wall - INVITE_GRACE_MS,
    );
    const open = invites.filter(
      (invite) => isUsableWithinGrace(invite, wall) && roster.isMakerEntitled(invite),
    );
    this.#openInvites = new Set(open.map(({ key }) => key));
    const ended = invites.filter(({ key }) => !this.#openInvites.has(key));
    const lineage = knownGroup === null ? [] : lineageOf(knownGroup);
    const newest =
      hasHistory && !this.#deps.missingRecords.areRightsUnknown
        ? [...open.slice(-INVITES_MAX), ...ended.slice(-ENDED_INVITES_MAX)]
        : [];
    const rendezvousFor = (invite: InviteState): readonly WatchedRendezvous[] => {
      const { approvalBox: box, approvalSecret: boxSecret, key: inviteKey } = invite;
      return (
        this.#rendezvousByInvite.get(inviteKey) ??
        lineage.map(({ id }) => {
          const approval = box && boxSecret ? new Sealer({ box, boxSecret }) : undefined;
          return { ...rendezvousOf(id, inviteKey), inviteKey, groupId: id, approval };
        })
      );
    };
    this.#rendezvousByInvite = new Map(newest.map((invite) => [invite.key, rendezvousFor(invite)]));
    const watched = [...this.#rendezvousByInvite.values()].flat();
    this.#rendezvousByTag = new Map(watched.map((rendezvous) => [rendezvous.tag, rendezvous]));
    return [...this.#rendezvousByTag.keys()];
  }

  /** The watched tags of the invites that are still open, or of the others. */
  tagsOf(state: 'open' | 'ended'): readonly string[] {
    return [...this.#rendezvousByTag.values()]
      .filter(({ inviteKey }) => this.#openInvites.has(inviteKey) === (state === 'open'))
      .map(({ tag }) => tag);
  }

  /** Returns false if the event has none of the watched tags. */
  receive({ author, content, createdAt, tag }: RelayEvent): boolean {
    const rendezvous = this.#rendezvousByTag.get(tag ?? '');
    if (rendezvous === undefined) return false;
    const waiting = [...this.#requests.values()].filter(
      ({ admission }) => admission.invite.key === rendezvous.inviteKey,
    );
    const { approval, key } = rendezvous;
    const request = waiting.length < REQUESTS_MAX ? openJoinRequest(content, key, approval) : null;
    if (request === null) return true;
    const { admission, keys } = request;
    const isValid = isAuthenticRequest(request, rendezvous.inviteKey, author);
    if (!isValid || isLowOrderKey(keys.box)) return true;
    if (this.#withdrawn.has(admission.joiner)) return true;
    // A guest that is admitted already may have a new key for its welcome.
    if (
      keys.weeklyBox !== undefined &&
      this.#deps.directories.mail.deviceOf(admission.joiner)?.nostr === author
    )
      this.#deps.mailStore.trackWeeklyKey(author, keys.weeklyBox, createdAt);
    const isStaggered = this.#hasReadBacklog && isLive({ createdAt });
    const dueAt = monotonicNow() + (isStaggered ? staggerMsOf(this.#deps.topology.mailGroup) : 0);
    const received = {
      ...request,
      createdAt,
      dueAt,
      firstAt: createdAt,
      groupId: rendezvous.groupId,
    };
    this.#requests.set(
      admission.joiner,
      mergeRequests(received, this.#requests.get(admission.joiner) ?? received),
    );
    return true;
  }

  /**
   * Admits or refuses the waiting requests, the oldest first. Call it after the mail is applied, which may revoke or use up an invite.
   * If a request's staggered delay has not passed yet, resolves with the monotonic time at which to call again; otherwise with null.
   */
  async admit(skipsDelays: boolean): Promise<number | null> {
    const { group, onAdmitted, onBrowserBanned, onTurnedAway, outbox, runner } = this.#deps;
    this.#hasReadBacklog = true;
    if (this.#isAdmitting || this.#requests.size === 0 || !runner.isCaughtUp) return null;
    let nextDueAt: number | null = null;
    const admitted: Greeter[] = [];
    this.#isAdmitting = true;
    for (const queued of [...this.#requests.values()].sort((a, b) => a.firstAt - b.firstAt)) {
      // A withdrawal may have arrived while an earlier request was being handled.
      const request = this.#requests.get(queued.admission.joiner) ?? queued;
      const { admission, isLearner, dueAt, withdrawal } = request;
      if (withdrawal !== undefined && !group.roster.admittedDevices.has(admission.joiner)) {
        await this.#withdraw(request, withdrawal);
        continue;
      }
      if (!skipsDelays && dueAt > monotonicNow()) {
        nextDueAt = dueAt;
        break;
      }
      if (isLearner && group.learners.areBrowsersForbidden) {
        this.#requests.delete(admission.joiner);
        onBrowserBanned();
        continue;
      }
      const mismatch = this.#mismatchOf(request);
      if (mismatch !== null) {
        this.#requests.delete(admission.joiner);
        onTurnedAway(request, mismatch);
        continue;
      }
      if (this.#needsApproval(request)) {
        await this.#apply(request);
        continue;
      }
      const verdict = this.#openInvites.has(admission.invite.key)
        ? (group.admissionControl?.authoriseByMail(admission) ?? 'later')
        : 'refused';
      if (verdict === 'later') break;
      this.#requests.delete(admission.joiner);
      // An earlier request of this peer, or a connection, may have admitted it.
      const isAdmitted = group.roster.admittedDevices.has(admission.joiner);
      if (verdict === 'full' || (verdict === 'refused' && !isAdmitted)) {
        onTurnedAway(request, verdict);
        continue;
      }
      this.#deps.mailStore.trackInvitedTo(admission.joiner, request.groupId);
      onAdmitted(admission.joiner, request, !isAdmitted);
      // These records are sent without an await in between, so they share one write: no admission is stored without the mail keys for its
      // welcome.
      if (verdict !== 'refused')
        void outbox.sendWithoutEvent(admissionTypeOf(admission), admission, verdict.sentAt);
      const needsKeys = !isAdmitted || this.#lacksKeys(admission.joiner);
      if (!needsKeys || (await this.#publishKeys(request)))
        admitted.push({ ...request, member: request.keys.member });
    }
    // The greetings follow all admissions, so that the UI can merge the consecutive admissions into one row.
    this.#deliverGreetings(admitted);
    this.#isAdmitting = false;
    return nextDueAt;
  }

  #needsApproval({ admission: { invite, joiner } }: JoinRequest): boolean {
    const { roster } = this.#deps.group;
    const isOpen = !roster.admittedDevices.has(joiner) && this.#openInvites.has(invite.key);
    return isOpen && roster.onlyAsks(invite);
  }

  /** Drops a withdrawn request. If it needs approval, the log may have it, and must get the withdrawal too. */
  async #withdraw(request: ReceivedRequest, signature: Uint8Array): Promise<void> {
    const { invite, joiner: applicant } = request.admission;
    const withdrawal = { invite: invite.key, applicant, signature };
    const hasAsked = this.#deps.group.roster.approvals.has(approvalKeyOf(withdrawal));
    if (
      (hasAsked || this.#needsApproval(request)) &&
      (await this.#deps.approvals.withdraw(withdrawal)) === 'later'
    )
      return;
    this.#requests.delete(applicant);
    const [oldest = applicant] = this.#withdrawn.add(applicant);
    if (this.#withdrawn.size > REQUESTS_MAX) this.#withdrawn.delete(oldest);
  }

  /** Has a request for approval recorded. If that is not possible now, it stays for the next call. */
  async #apply(request: ReceivedRequest): Promise<void> {
    const { approvals, mailStore, onApplied, onTurnedAway } = this.#deps;
    const { admission, isLearner, keys, pushedAt = 0, signed } = request;
    const greetings = request.greetings.every(this.#isGenuine) ? request.greetings : [];
    const first = greetings[0] && payloadOf(greetings[0].body);
    const firstMessage = first?.kind === 'text' ? first.text : '';
    const verdict = await approvals.receive({
      invite: admission.invite.key,
      application: { member: keys.member, isLearner, firstMessage, keys, signed, greetings },
      hasRung: pushedAt > 0,
    });
    if (verdict === 'later') return;
    if (this.#requests.get(admission.joiner) === request) this.#requests.delete(admission.joiner);
    if (verdict === 'withdrawn') return;
    if (verdict === 'recorded') mailStore.trackInvitedTo(admission.joiner, request.groupId);
    const isDirect = admission.invite.approvalBox === undefined;
    if (verdict === 'full') onTurnedAway(request, verdict);
    // The holder of an approval invite knows that it asks. Telling it only spares the phones its join push.
    else if (verdict === 'declined' || isDirect || (pushedAt === 0 && isLive(request)))
      onApplied(request, verdict);
  }

  /** This peer's user has admitted these applicants. Their welcomes follow from the log. */
  onApproved(applications: readonly Application[]): void {
    const byMail = applications.filter(({ keys }) => keys !== undefined);
    for (const application of byMail)
      this.#deps.onAdmitted(application.member.key, application, true);
    this.#deliverGreetings(byMail);
  }

  /** Which app must update before a guest with an open invite is admitted; null if neither. The guest then repeats its request. */
  #mismatchOf({ admission, protocol }: JoinRequest): 'guest' | 'member' | null {
    const { group } = this.#deps;
    const own = group.protocol;
    if (protocol === own || !this.#openInvites.has(admission.invite.key)) return null;
    if (isAnswered(group.roster, admission.invite.key, admission.joiner)) return null;
    return protocol < own ? 'guest' : 'member';
  }

  /** Whether a member disconnected before it could publish its mail keys. This peer then publishes them, because a welcome needs them. */
  #lacksKeys(device: PeerKey): boolean {
    const { directories, group, onlinePeers } = this.#deps;
    return (
      !onlinePeers.hasConnectionTo(device) &&
      !directories.mail.hasKeys(device) &&
      group.roster.isAuthorised(device)
    );
  }

  #publishKeys({ isLearner, keys }: JoinRequest): Promise<boolean> {
    const { outbox } = this.#deps;
    if (isLearner) void outbox.sendWithoutEvent(LEARNER, { member: keys.member, isLearner });
    return outbox.sendWithoutEvent(MAILBOX_KEY, { keys });
  }

  /**
   * Passes the messages in the join requests (their greetings) to the replica like any mail, so duplicates have no effect (M2). They are
   * merged by time, the order in which the waiting guests saw them.
   */
  #deliverGreetings(requests: readonly Greeter[]): void {
    const { group, runner } = this.#deps;
    const valid = requests.filter((request) => this.#hasValidGreetings(request));
    if (valid.length === 0) return;
    const members = valid.map(({ member }) => member);
    const context = { self: group.self, personOf: group.personOf, now: wallNow() };
    const greetings = valid.flatMap((request) => request.greetings);
    const messages = orderBacklog(greetings, context);
    // The replica must learn the members' names before the messages, so that the notifications can show them.
    runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'members', members } });
    runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'messages', messages } });
  }

  readonly #isGenuine = (greeting: Message): boolean =>
    this.#deps.group.isIntact(greeting) && this.#deps.group.hasValidSignature(greeting);

  #hasValidGreetings({ greetings, member }: Greeter): boolean {
    const { group, topology } = this.#deps;
    const mayWrite =
      group.roster.isAuthorised(member.key) && !topology.isForbiddenBrowser(member.key);
    return greetings.length > 0 && mayWrite && greetings.every(this.#isGenuine);
  }
}
