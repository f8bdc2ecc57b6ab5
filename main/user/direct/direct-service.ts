/**
 * Direct messages (DMs) across the user's groups: starts chats, answers invitations, and reconciles the state after every change.
 *
 * If two people concurrently start a chat with each other, the chat with the lower id wins. The founder of the losing chat joins the
 * winning one without a prompt, resends their messages there, and leaves the losing chat.
 */
import { directObstacle } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { DirectView, GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { inTimeSlices, wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { notReady } from '../../groups/error-text.ts';
import { InvitationThrottle } from '../../groups/invitation-throttle.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { nameOf, type OwnKnowledge, personViewOf } from '../common/address-book.ts';
import { timestampAfter } from '../../groups/synced/last-writer-wins.ts';
import {
  type ActiveMembership,
  activeMembershipOf,
  afterRestarts,
} from '../common/active-membership.ts';
import { Reconciler } from '../common/reconciler.ts';
import type { Contact } from '../common/through-carrier.ts';
import { type Attempt, attemptAtGroup, impossible, LATER, resultOf } from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { PERSON } from '../../groups/synced/synced-values.ts';
import {
  archiveSuperseded,
  reconcileClosings,
  setBlocked,
  setBlockedAt,
  tellLeft,
} from './blocker.ts';
import { ChatFinder, isOrphan, type ReceivedInvitation, chatStageOf } from './chat-finder.ts';
import {
  addAliases,
  forgetSentInvitation,
  inviteAddressee,
  withdrawAbandonedInvitations,
} from './chat-inviter.ts';
import { cancelWithdrawnJoins, mergeChats } from './chat-merger.ts';
import { createDirectChat, followClub, joinChat } from './chat-opener.ts';
import { followReach, hasReachChoice } from './chat-reach.ts';
import { close } from './closings.ts';
import {
  contactAt,
  type DirectContext,
  type DirectServiceDeps,
  type Outcome,
} from './direct-context.ts';
import { DirectInbox } from './direct-inbox.ts';
import { notifyInviters } from './direct-pushes.ts';
import { DirectStore } from './direct-store.ts';
import { directViewOf } from './direct-view.ts';
import { forgetFirstTexts } from './first-texts.ts';
import { closeLostChats, lockedOutIn, ownLockOutsIn } from './lost-partners.ts';
import { labelPartners } from './partner-labels.ts';

type ChatOutcome = Result<GroupRef, PeerError>;
type ChatJob = JobOf<'chat-founding' | 'chat-acceptance'>;

export class DirectService {
  /** Reconcile when a group has been opened or removed, or its members have changed. */
  readonly reconciler: Reconciler;
  readonly #deps: DirectServiceDeps;
  readonly #directStore: DirectStore;
  readonly #inbox: DirectInbox;
  readonly #context: DirectContext;
  #view: DirectView = { invitations: [], chats: [], blocked: [] };
  #isMerging = false;
  #lastFinder: ChatFinder | null = null;

  constructor(deps: DirectServiceDeps) {
    this.#deps = deps;
    this.#directStore = new DirectStore(deps);
    this.#inbox = new DirectInbox(
      this.#directStore,
      () => this.#finder(),
      () => this.reconciler.reconcile(),
      deps,
    );
    this.#context = {
      ...deps,
      directStore: this.#directStore,
      inbox: this.#inbox,
      pushes: new InvitationThrottle(),
      finder: () => this.#finder(),
    };
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcileNow(),
      onBusyChanged: () => deps.manager.notifyChanged(),
    });
    for (const { invitations } of this.#directStore.inboxes.values())
      for (const { chat } of invitations) deps.notifier.knownInvitations.add(chat);
  }

  get view(): DirectView {
    return this.#view;
  }

  /** Whether a merge of two chats is unfinished, for example because the user has a draft in the losing chat. */
  get needsReconcile(): boolean {
    return this.#isMerging;
  }

  openDirectChat({ inBackground, ...person }: Args<'openDirectChat'>): Promise<ChatOutcome> {
    return this.#command(async (finder) => {
      const chat = await this.#chatWith(finder, person);
      if (inBackground !== true) this.#show(chat);
      return chat;
    });
  }

  writeToPerson({ isDraft, tap, text, ...person }: Args<'writeToPerson'>): Promise<ChatOutcome> {
    return this.#command(async (finder) => {
      const chat = await this.#chatWith(finder, person);
      const request = isDraft ? 'returnToDraft' : 'queueEarlyMessage';
      if (chat.ok) this.#deps.drafts[request]({ group: chat.value, text, tap });
      return chat;
    });
  }

  async #chatWith(
    finder: ChatFinder,
    { group, who }: Args<'openDirectChat'>,
  ): Promise<ChatOutcome> {
    const chat = finder.allChats.find(({ session }) => session.ref === group);
    const contact = chat ? finder.partnersIn(chat)[0] : contactAt(finder, group, who);
    if (contact === undefined)
      return notReady(chat ? t.direct.noSharedGroup(chat.session.card().name) : t.errors.notOpen);
    const [existingChat = finder.closedChatWith(contact)] = finder.chatsWith(contact);
    if (existingChat !== undefined) return ok(existingChat.session.ref);
    if (finder.book.isBlocked(contact)) return notReady(t.direct.isBlocked(nameOf(contact)));
    const invited = finder.usableInvitationsOf(contact).at(-1);
    return invited === undefined ? this.#begin(contact) : this.#accept(invited);
  }

  answerChatInvitation({ answer, chat }: Args<'answerChatInvitation'>): Promise<Outcome> {
    return this.#command(async (finder) => {
      const received = finder.received.find(
        (candidate) => candidate.invitation.chat === chat && finder.isUsable(candidate),
      );
      if (received === undefined) return notReady(t.direct.isGone);
      if (answer === 'accept') return this.#show(await this.#accept(received));
      const ignore = (): null => {
        this.#directStore.answer(received.carrier.origin, received.invitation, {
          state: 'ignored',
        });
        return null;
      };
      const { store } = this.#deps.settingsStore;
      if (answer === 'ignore') return store.transact(ignore);
      return store.batch(() => {
        ignore();
        return setBlocked(this.#context, received, true);
      });
    });
  }

  block(place: Args<'block'>): Promise<Outcome> {
    return this.#setBlocked(place, true);
  }

  unblock(place: Args<'unblock'>): Promise<Outcome> {
    return this.#setBlocked(place, false);
  }

  /** It holds at once, also if the disk refuses it for now. */
  #setBlocked(place: Args<'block'>, isOn: boolean): Promise<Outcome> {
    return this.#command((finder) =>
      this.#deps.settingsStore.store.batch(() => setBlockedAt(this.#context, finder, place, isOn)),
    );
  }

  /** See `OwnKnowledge.blocks`. */
  get blocks(): OwnKnowledge['blocks'] {
    return this.#directStore.blocks;
  }

  reopenChat({ group, isOpen }: Args<'reopenChat'>): Promise<Outcome> {
    return this.#command(async () => {
      const session = this.#deps.manager.get(group);
      const choice = session?.closing.choice;
      if (session !== null && choice?.kind === 'succession') {
        await close(session, { ...choice, isOn: !isOpen, at: timestampAfter(choice, wallNow()) });
        return ok(null);
      }
      if (!isOpen) {
        session?.directChat.heedLockOut();
        closeLostChats(this.#finder(), this.#deps.manager.list());
        return ok(null);
      }
      const lockedOut = [
        ...lockedOutIn(this.#finder()),
        ...ownLockOutsIn(this.#deps.manager.list()),
      ].map(({ person }) => person);
      if (session?.directChat.overruleLockOut(lockedOut) !== true)
        return notReady(t.errors.notPossible);
      const opened = await session.opener.reopenGroup();
      return opened.ok ? opened : notReady(opened.error.message);
    });
  }

  /** Reconciles if the event concerns the first texts of a chat whose addressee has not joined. */
  onGroupEvent(ref: GroupRef, { kind }: GroupEvent): void {
    const origin = this.#deps.settingsStore.group(ref)?.origin;
    for (const [chat, { group, unsent }] of this.#directStore.sentInvitations.entries()) {
      // The chat's messages have changed, and its first-texts note must follow.
      if (chat === origin && (kind === 'message-durable' || kind === 'rows-changed'))
        this.reconciler.reconcile();
      // The carrier's deliveries or connections have changed, and that note awaits its handoff.
      const awaitsHandoff = group === origin && unsent !== undefined;
      if (awaitsHandoff && (kind === 'deliveries-changed' || kind === 'status-changed'))
        this.reconciler.reconcile();
    }
  }

  /** Sends the partner a withdrawal note. Call before deleting a chat: an offline partner would never receive its departure record. */
  async announceLeaving(session: GroupSession): Promise<void> {
    const chat = activeMembershipOf(session);
    if (chat !== null && chatStageOf(chat) === 'joined') await tellLeft(chat, this.#finder());
  }

  #finder(): ChatFinder {
    const deps = { ...this.#deps, directStore: this.#directStore };
    return (this.#lastFinder = new ChatFinder(deps, this.#lastFinder));
  }

  #command<Answer>(work: (finder: ChatFinder) => Answer | Promise<Answer>): Promise<Answer> {
    return this.reconciler.command(async () => {
      await afterRestarts(this.#deps.manager);
      const outcome = await work(this.#finder());
      this.#updateView();
      return outcome;
    });
  }

  #show(chat: ChatOutcome): Outcome {
    // The chat's first screen needs its people's names and colours.
    this.#updateView();
    if (!chat.ok) return chat;
    this.#deps.windows.show(chat.value);
    return ok(null);
  }

  async #begin(contact: Contact): Promise<ChatOutcome> {
    const { person, carrier } = contact;
    const servesPage = this.#deps.pages?.isServing(carrier.session.ref) === true;
    const host = { ...this.#deps.capabilities, servesPage };
    const obstacle = directObstacle(carrier.status, person, host);
    if (obstacle !== null) return notReady(t.direct.obstacles[obstacle](nameOf(contact)));
    const ref = this.#deps.settingsStore.newRef();
    return this.#beginJob({ kind: 'chat-founding', ref, group: carrier.origin, person });
  }

  #accept({ carrier, invitation: { chat } }: ReceivedInvitation): Promise<ChatOutcome> {
    return this.#beginJob({ kind: 'chat-acceptance', group: carrier.origin, chat });
  }

  async #beginJob(job: ChatJob): Promise<ChatOutcome> {
    const begun = await this.#deps.jobs.begin([job]);
    const outcome = begun.ok ? resultOf(must(begun.value[0], 'each job has an attempt')) : begun;
    return outcome.ok ? ok(must(outcome.value, 'the job names its chat')) : outcome;
  }

  async work(job: ChatJob): Promise<Attempt> {
    const finder = this.#finder();
    const carrier = finder.groups.find(({ origin }) => origin === job.group);
    if (carrier === undefined && this.#deps.manager.membershipsIn(job.group).length > 0)
      return LATER;
    if (carrier !== undefined && job.kind === 'chat-founding')
      return attemptAtGroup(
        await createDirectChat(this.#deps, { carrier, person: job.person }, job.ref),
      );
    const received = finder.received.find(
      (one) => one.carrier === carrier && 'chat' in job && one.invitation.chat === job.chat,
    );
    return attemptAtGroup(
      received === undefined ? impossible(t.direct.isGone) : await this.#join(received),
    );
  }

  async #join(received: ReceivedInvitation): Promise<ChatOutcome> {
    const { carrier, invitation } = received;
    const begun = this.#finder().sessionWithOrigin(invitation.chat);
    const joined = begun === null ? await joinChat(this.#deps, received) : ok(begun.ref);
    if (joined.ok)
      this.#directStore.answer(carrier.origin, invitation, { state: 'closed', isAccepted: true });
    return joined;
  }

  async #reconcileNow(): Promise<void> {
    closeLostChats(this.#finder(), this.#deps.manager.list());
    await this.#inbox.notes.listen(this.#finder().groups);
    this.#inbox.followAnswers();
    await reconcileClosings(this.#context);
    const finder = this.#finder();
    this.#isMerging = false;
    for await (const chat of inTimeSlices(finder.chats)) {
      const stage = chatStageOf(chat);
      if (stage === 'inviting') await this.#advanceInvitation(chat, finder);
      else await forgetSentInvitation(this.#context, chat.origin, finder);
      if (stage === 'joined') await addAliases(chat, finder);
      if (chat.session.settings?.clubRelays !== undefined)
        await followClub(chat, finder.partnersIn(chat));
    }
    await this.#followReach(finder);
    await withdrawAbandonedInvitations(this.#context, finder);
    await cancelWithdrawnJoins(this.#context, finder);
    archiveSuperseded(finder);
    notifyInviters(finder, this.#deps.settingsStore);
    await this.#deps.devices.sendChangedValues();
    this.#forgetLeftGroups();
    forgetFirstTexts(finder, this.#directStore);
    this.#updateView();
  }

  async #followReach(finder: ChatFinder): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    if (!finder.groups.some(hasReachChoice)) return;
    // A group that is still opening may be the one that counts.
    if (manager.list().some(({ phase }) => phase.kind === 'opening')) return;
    for await (const chat of inTimeSlices(finder.chats))
      if (chatStageOf(chat) !== null)
        await followReach(settingsStore, chat, finder.allPartnersIn(chat));
    // The partner's keys wait for this device's own.
    await this.#inbox.notes.listen(this.#finder().groups);
  }

  /**
   * Advances a chat that the user has started and the addressee has not joined. Sends the invitation, unless another chat with that person
   * wins the tie-break: then joins that chat, or merges into it.
   */
  async #advanceInvitation(chat: ActiveMembership, finder: ChatFinder): Promise<void> {
    const contact = finder.addresseeOf(chat);
    if (contact === null) return;
    const others = finder.chatsWith(contact).filter(({ origin }) => origin !== chat.origin);
    const preferred = others.find(
      ({ origin, stage }) =>
        stage === 'joined' || (stage === 'inviting' && (origin < chat.origin || isOrphan(chat))),
    );
    if (preferred !== undefined) {
      const winning = activeMembershipOf(preferred.session);
      if (winning === null) return;
      this.#isMerging = true;
      return mergeChats(this.#context, chat, winning);
    }
    if (isOrphan(chat) || others.some(({ stage }) => stage === 'joining')) return;
    const rivals = finder.usableInvitationsOf(contact);
    const winner = rivals.findLast(({ invitation }) => invitation.chat < chat.origin);
    if (winner === undefined) await inviteAddressee(this.#context, chat, contact, finder);
    else await this.#accept(winner);
  }

  #forgetLeftGroups(): void {
    const origins = new Set(this.#deps.settingsStore.groups().map(({ origin }) => origin));
    const { inboxes, moved, sentInvitations } = this.#directStore;
    for (const rows of [inboxes, moved])
      for (const origin of rows.keys()) if (!origins.has(origin)) rows.delete(origin);
    for (const [chat, { group }] of sentInvitations.entries())
      if (!origins.has(group)) sentInvitations.delete(chat);
    // An app without groups may pass to another user.
    const isEmpty = this.#deps.settingsStore.refs().length === 0;
    if (isEmpty) this.#directStore.change({ blocks: undefined });
    this.#deps.settingsStore.synced.forget(({ kind, scope }) =>
      scope === PERSON ? isEmpty && kind === 'closing' : !origins.has(scope),
    );
  }

  #updateView(): void {
    const finder = this.#finder();
    const before = this.#view;
    const view = (this.#view = directViewOf(finder));
    const open = finder
      .unanswered()
      .map((one) => ({ ...personViewOf(one), id: one.invitation.chat }));
    this.#deps.notifier.onInvitations('chat', open);
    for (const { chat, colour: partner, own } of view.chats)
      finder.sessionWithOrigin(chat)?.directChat.setColours({ own: own.colour, partner });
    this.#deps.settingsStore.store.batch(() => labelPartners(this.#context, finder));
    if (!isDeepEqual(view, before)) this.#deps.manager.notifyChanged();
  }
}
