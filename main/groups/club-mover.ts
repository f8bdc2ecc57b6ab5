/**
 * Moves a club whose server is lost to a new one, for an admin. Each step follows from the log and `GroupSettings.clubMove`, so an
 * interrupted move goes on at the next start.
 */
import { httpRequest } from '#platform/http';
import { runtime } from '#platform/runtime';
import { t } from '../../shared/i18n/texts.ts';
import type { Args, ResponseTo } from '../../shared/ipc/requests.ts';
import { relayUrlsOf } from '../../shared/mailbox/availability.ts';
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
import { ok } from '../../shared/util/result.ts';
import { parseInvite } from '../peer/keys/invite.ts';
import { notReady } from './error-text.ts';
import type { GroupManager, GroupManagerDeps } from './group-manager.ts';
import type { GroupSettings } from './settings/settings-schema.ts';
import { type ActiveMembership, activeMembershipOf } from './user/active-membership.ts';
import { Reconciler } from './user/reconciler.ts';

const STEP_INTERVAL_MS = 1_000;
const REQUEST_TIMEOUT_MS = 10_000;
/** Room for a proxy's error page. */
const RESPONSE_BYTES_MAX = 65_536;

type ClubMove = NonNullable<GroupSettings['clubMove']>;

export interface ClubMoverDeps extends Pick<
  GroupManagerDeps,
  'logger' | 'mailServerProvider' | 'settingsStore'
> {
  readonly manager: GroupManager;
}

export class ClubMover {
  readonly #deps: ClubMoverDeps;
  readonly #reconciler: Reconciler;
  #isScheduled = false;

  constructor(deps: ClubMoverDeps) {
    this.#deps = deps;
    this.#reconciler = new Reconciler({ reconcile: () => this.#advanceAll(), logger: deps.logger });
    this.#reconciler.reconcile();
  }

  /** Changes nothing unless the server would take the group. */
  moveClub({ club: ref, link: adminLink }: Args<'moveClub'>): Promise<ResponseTo<'moveClub'>> {
    return this.#reconciler.command(async () => {
      const parsed = parseInvite(adminLink);
      const [server] = clubServersIn(parsed.ok ? (parsed.value.relays ?? []) : []);
      const club = activeMembershipOf(this.#deps.manager.get(ref));
      if (club?.session.card().clubMove === undefined) return notReady(t.club.move.notPossible);
      if (server === undefined) return notReady(t.club.move.refused);
      const earlier = this.#deps.settingsStore.group(ref)?.clubMove;
      if (earlier?.stage === 'running' && earlier.adminLink === adminLink) return ok(null);
      const answer = await this.#ask(server, { adminLink });
      if (answer !== 'accepted') return notReady(t.club.move[answer]);
      this.#store(club, { stage: 'running', adminLink, server, groupId: club.status.groupId });
      // A page then dials its server for this group too.
      await club.session.opener.reopenGroup();
      return ok(null);
    });
  }

  async #advanceAll(): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    for (const { clubMove, ref } of settingsStore.groups()) {
      if (clubMove?.stage !== 'running' || manager.isShutDown) continue;
      this.#schedule();
      const club = activeMembershipOf(manager.get(ref));
      if (club !== null && club.session.openGroup !== null) await this.#advance(club, clubMove);
    }
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const step = (): void => {
      this.#isScheduled = false;
      this.#reconciler.reconcile();
    };
    runtime.unref(setTimeout(step, STEP_INTERVAL_MS));
  }

  /** Takes one step. One that fails is repeated. */
  async #advance(club: ActiveMembership, move: ClubMove): Promise<unknown> {
    const { peer, session, status } = club;
    const self = selfMemberOf(status);
    if (self?.admin !== true) return this.#store(club, { ...move, stage: 'done' });
    const relay = relayUrlOf(move.server);
    if (!relayUrlsOf(status).includes(relay)) {
      await peer.mailbox.servers.chooseFileServers({ servers: [move.server.origin] });
      return peer.mailbox.servers.chooseRelays({ relays: [relay] });
    }
    if (move.inviteKey === undefined) {
      if (status.established) return this.#replaceServer(club, move);
      if (status.groupId === move.groupId) return session.opener.forkGroup({ how: 'create' });
      // Without a vote, this device has followed the move of another admin.
      return self.voter || this.#store(club, { ...move, stage: 'done' });
    }
    const server = status.members.find(({ invitedWith }) => invitedWith === move.inviteKey);
    if (server === undefined) return this.#handOverInvite(club, move);
    if (isCurrentMember(server)) {
      if (server.admin !== true)
        return peer.membership.setAdmin({ who: personKeyOf(server), isAdmin: true });
      // A page has to stay open until the server has its vote. An app may never get a connection to it.
      if (self.learner === true && status.voterSets.flat().includes(status.id)) return null;
    }
    return this.#store(club, { ...move, stage: 'done' });
  }

  async #replaceServer(club: ActiveMembership, move: ClubMove): Promise<void> {
    const { peer, status } = club;
    for (const { key } of status.members.filter(isCurrentMember)) {
      const isLost =
        isServerMember(status, key) &&
        !status.peers.some((other) => other.key === key && isLive(other));
      if (isLost && !(await peer.membership.removeMember({ who: key })).ok) return;
    }
    const invite = await peer.membership.makeInvite({ uses: 1, until: 0 });
    if (invite.ok) this.#store(club, { ...move, inviteKey: invite.value.key });
  }

  async #handOverInvite(club: ActiveMembership, move: ClubMove): Promise<void> {
    const { membership } = club.peer;
    const invite = membership.invites().find(({ key }) => key === move.inviteKey);
    if (!invite?.link) return this.#store(club, { ...move, inviteKey: undefined });
    const request = { adminLink: move.adminLink, inviteLink: invite.link };
    if (!invite.isRevoked && (await this.#ask(move.server, request)) !== 'refused') return;
    await membership.revokeInvite({ inviteKey: invite.key });
    this.#store(club, { ...move, stage: 'refused' });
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
    this.#deps.manager.notifyChanged();
  }
}
