/**
 * Moves a club whose server is lost to a new one, for an admin. A job takes the steps, each of which follows from the log and
 * `GroupSettings.clubMove`. It ends early if an admin chooses other relays, or after a week.
 */
import { httpRequest } from '#platform/http';
import { t } from '../../shared/i18n/texts.ts';
import type { Args, ResponseTo } from '../../shared/ipc/requests.ts';
import {
  type ClubServer,
  clubServersIn,
  MOVE_PATH,
  type MoveRequest,
  relayUrlOf,
} from '../../shared/mailbox/club-server.ts';
import { isServerMember } from '../../shared/mailbox/server-member.ts';
import { isCurrentMember, isLive } from '../../shared/model.ts';
import { personKeyOf, selfMemberOf } from '../../shared/persons.ts';
import { encodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { ok } from '../../shared/util/result.ts';
import { parseInvite } from '../peer/keys/invite.ts';
import { monotonicNow, wallNow } from '../util/clock.ts';
import { isDeepEqual } from '../util/deep-equal.ts';
import { notReady } from '../groups/error-text.ts';
import type { GroupManagerDeps } from '../groups/group-manager.ts';
import type { GroupSettings } from '../groups/settings/settings-schema.ts';
import { type ActiveMembership, activeMembershipOf } from './common/active-membership.ts';
import type { ServiceDeps } from './common/lazy-service.ts';
import { Reconciler } from './common/reconciler.ts';
import { type Attempt, DONE, WAITING } from './jobs/attempt.ts';
import type { JobOf } from './jobs/job.ts';

const MOVE_TIMEOUT_MS = 7 * DAY_MS;
/** An overdue move gets this long after each start and each step, since the app may have been closed meanwhile. */
const LAST_CHANCE_MS = 120_000;
const REQUEST_TIMEOUT_MS = 10_000;
/** Room for a proxy's error page. */
const RESPONSE_BYTES_MAX = 65_536;

type ClubMove = NonNullable<GroupSettings['clubMove']>;

export type ClubMoverDeps = ServiceDeps & Pick<GroupManagerDeps, 'mailServerProvider'>;

export class ClubMover {
  /** Only its queue is used. */
  readonly reconciler: Reconciler;
  readonly #deps: ClubMoverDeps;
  #progressedAt = monotonicNow();

  constructor(deps: ClubMoverDeps) {
    this.#deps = deps;
    this.reconciler = new Reconciler({ ...deps, reconcile: () => Promise.resolve() });
  }

  /** Changes nothing unless the server would take the group. */
  moveClub({ club: ref, link: adminLink }: Args<'moveClub'>): Promise<ResponseTo<'moveClub'>> {
    return this.reconciler.command(async () => {
      const parsed = parseInvite(adminLink);
      const [server] = clubServersIn(parsed.ok ? (parsed.value.relays ?? []) : []);
      const club = activeMembershipOf(this.#deps.manager.get(ref));
      if (club?.session.card().clubMove === undefined) return notReady(t.club.move.notPossible);
      if (server === undefined) return notReady(t.club.move.refused);
      const earlier = club.session.settings?.clubMove;
      if (earlier?.stage === 'running' && earlier.adminLink === adminLink) return ok(null);
      const answer = await this.#ask(server, { adminLink });
      if (answer !== 'accepted') return notReady(t.club.move[answer]);
      const { groupId } = club.status;
      const saved = await this.#deps.settingsStore.store.transactDurably(() => {
        this.#store(club, { stage: 'running', adminLink, server, groupId, begunAt: wallNow() });
        this.#deps.jobs.add({ kind: 'club-move', ref });
      });
      if (!saved.ok) return saved;
      // A page then dials its server for this group too.
      await club.session.opener.reopenGroup();
      return ok(null);
    });
  }

  async work({ ref }: JobOf<'club-move'>): Promise<Attempt> {
    const { manager, settingsStore } = this.#deps;
    const move = settingsStore.group(ref)?.clubMove;
    if (move?.stage !== 'running') return DONE;
    const club = activeMembershipOf(manager.get(ref));
    if (club === null) return WAITING;
    if (club.session.openGroup !== null) await this.#advance(club, move);
    return { kind: 'later', hasProgressed: !isDeepEqual(move, settingsStore.group(ref)?.clubMove) };
  }

  /** Takes one step. One that fails is repeated. */
  async #advance(club: ActiveMembership, move: ClubMove): Promise<unknown> {
    const { peer, session, status } = club;
    const self = selfMemberOf(status);
    if (self?.admin !== true) return this.#store(club, { ...move, stage: 'done' });
    if (move.begunAt === undefined) return this.#store(club, withNewerFields(move, club));
    if (move.hasChosenServers !== true) return this.#chooseServers(club, move);
    if (!usesServerOf(move, club)) return this.#giveUp(club, move, 'done');
    const isOverdue = Math.abs(wallNow() - move.begunAt) > MOVE_TIMEOUT_MS;
    if (isOverdue && monotonicNow() - this.#progressedAt > LAST_CHANCE_MS)
      return this.#giveUp(club, move, 'refused');
    if (move.inviteKey === undefined) {
      if (status.established) return this.#replaceServer(club, move);
      if (status.groupId === move.groupId) return session.opener.forkGroup({ how: 'create' });
      // Without a vote, this device has followed the move of another admin.
      return self.voter || this.#store(club, { ...move, stage: 'done' });
    }
    const server = status.members.find(({ invitedWith }) => invitedWith === move.inviteKey);
    if (server === undefined) return this.#handOverInvite(club, move);
    if (isCurrentMember(server)) {
      if (move.hasAppointedServer !== true) {
        const who = personKeyOf(server);
        const isAdmin =
          server.admin === true || (await peer.membership.setAdmin({ who, isAdmin: true })).ok;
        return isAdmin && this.#store(club, { ...move, hasAppointedServer: true });
      }
      // A page has to stay open until the server has its vote. An app may never get a connection to it.
      const hasVote = status.voterSets.flat().includes(status.id);
      if (self.learner === true && hasVote && server.admin === true) return null;
    }
    return this.#store(club, { ...move, stage: 'done' });
  }

  async #chooseServers(club: ActiveMembership, move: ClubMove): Promise<void> {
    const { servers } = club.peer.mailbox;
    await servers.chooseFileServers({ servers: [move.server.origin] });
    const chosen = await servers.chooseRelays({ relays: [relayUrlOf(move.server)] });
    if (chosen.ok) this.#store(club, { ...move, hasChosenServers: true });
  }

  /** Revokes the server's invite, so that it can't join later. */
  async #giveUp(club: ActiveMembership, move: ClubMove, stage: ClubMove['stage']): Promise<void> {
    const { inviteKey } = move;
    const hasJoined = club.status.members.some(({ invitedWith }) => invitedWith === inviteKey);
    if (inviteKey !== undefined && !hasJoined)
      await club.peer.membership.revokeInvite({ inviteKey });
    this.#store(club, { ...move, stage });
  }

  async #replaceServer(club: ActiveMembership, move: ClubMove): Promise<void> {
    const { peer, status } = club;
    for (const { key } of status.members.filter(isCurrentMember)) {
      const isLost =
        isServerMember(status, key) &&
        !status.peers.some((other) => other.key === key && isLive(other));
      if (isLost && !(await peer.membership.removeMember({ who: key })).ok) return;
    }
    // A kill may have come between the invite's record and the storing of its key.
    const left = peer.membership
      .invites()
      .findLast(
        ({ isRevoked, link, madeAt = 0, until, used, uses }) =>
          link !== null &&
          !isRevoked &&
          uses === 1 &&
          used === 0 &&
          until === 0 &&
          madeAt >= (move.begunAt ?? 0),
      );
    const invite = left ? ok(left) : await peer.membership.makeInvite({ uses: 1, until: 0 });
    if (invite.ok) this.#store(club, { ...move, inviteKey: invite.value.key });
  }

  async #handOverInvite(club: ActiveMembership, move: ClubMove): Promise<void> {
    const { membership } = club.peer;
    const invite = membership.invites().find(({ key }) => key === move.inviteKey);
    if (!invite?.link) return this.#store(club, { ...move, inviteKey: undefined });
    const request = { adminLink: move.adminLink, inviteLink: invite.link };
    if (!invite.isRevoked && (await this.#ask(move.server, request)) !== 'refused') return;
    await this.#giveUp(club, move, 'refused');
  }

  async #ask(
    { origin }: ClubServer,
    request: MoveRequest,
  ): Promise<'accepted' | 'refused' | 'unreachable'> {
    const allowed = this.#deps.mailServerProvider?.fileServers.allowed ?? [];
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), REQUEST_TIMEOUT_MS);
    const answer = await httpRequest({
      url: origin + MOVE_PATH,
      method: 'PUT',
      headers: { 'Content-Type': 'application/json' },
      body: encodeUtf8(JSON.stringify(request)),
      isPublicOnly: !(allowed instanceof RegExp ? allowed.test(origin) : allowed.includes(origin)),
      responseBytesMax: RESPONSE_BYTES_MAX,
      signal: timeout.signal,
      onData: () => undefined,
    });
    clearTimeout(timer);
    if (typeof answer === 'string') return 'unreachable';
    return answer.status === 204 ? 'accepted' : answer.status === 409 ? 'refused' : 'unreachable';
  }

  #store({ session }: ActiveMembership, clubMove: ClubMove): void {
    this.#deps.settingsStore.updateGroupNow(session.ref, { clubMove });
    this.#progressedAt = monotonicNow();
    this.#deps.manager.notifyChanged();
  }
}

/** By the log: the status lists no relay until the mailbox runs. */
function usesServerOf({ server }: ClubMove, { peer }: ActiveMembership): boolean {
  return peer.mailbox.servers.relays.includes(relayUrlOf(server));
}

/** Completes a move that an older version has stored. That one chose the servers before it forked or invited. */
function withNewerFields(move: ClubMove, club: ActiveMembership): ClubMove {
  const hasChosenServers =
    usesServerOf(move, club) ||
    move.inviteKey !== undefined ||
    club.status.groupId !== move.groupId;
  return { ...move, begunAt: wallNow(), hasChosenServers };
}
