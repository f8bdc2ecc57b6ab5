/**
 * Direct messages (DMs) across the user's groups: starts chats, answers invitations, and reconciles the state after every change.
 *
 * If two people concurrently start a chat with each other, the chat with the lower id wins. The founder of the losing chat joins the
 * winning one without a prompt, resends their messages there, and leaves the losing chat.
 */
import { currentDevicesOf, directObstacle, partnerOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Capabilities } from '../../../shared/ipc/capabilities.ts';
import type { DirectView, GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import type { DeviceOrPersonKey, PeerError, PersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { must } from '../../../shared/util/assert.ts';
import { base64UrlOf } from '../../../shared/util/base64.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { inTimeSlices, wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { DeviceServiceDeps } from '../devices/device-service-deps.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import { notReady } from '../../groups/error-text.ts';
import { groupTitleOf } from '../../groups/group-title.ts';
import { InvitationThrottle } from '../../groups/invitation-throttle.ts';
import type { Notifier } from '../../groups/notifier.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { nameOf, type OwnKnowledge, personViewOf } from '../common/address-book.ts';
import { timestampAfter } from '../common/last-writer-wins.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { writeNote } from '../common/note-bus.ts';
import {
  type ActiveMembership,
  activeMembershipOf,
  afterRestarts,
} from '../common/active-membership.ts';
import { Reconciler } from '../common/reconciler.ts';
import { type Contact, deviceKeysOf } from '../common/through-carrier.ts';
import { type Attempt, attemptOf, LATER, resultOf } from '../jobs/job-list.ts';
import type { JobOf } from '../jobs/job.ts';
import { PERSON, type SyncedValues } from '../synced/synced-values.ts';
import {
  aliasesIn,
  ChatFinder,
  type ChatFinderDeps,
  isOrphan,
  type ReceivedInvitation,
  chatStageOf,
} from './chat-finder.ts';
import { createDirectChat, followClub, joinChat } from './chat-opener.ts';
import { followReach, hasReachChoice } from './chat-reach.ts';
import {
  applyBlocks,
  blockChat,
  close,
  foldBlocked,
  releaseChats,
  syncClosings,
} from './closings.ts';
import { DirectInbox } from './direct-inbox.ts';
import { type DirectNote, INVITATION_ALIASES_MAX } from './direct-note.ts';
import { notifyInvited, notifyInviters } from './direct-pushes.ts';
import { DirectStore } from './direct-store.ts';
import { directViewOf } from './direct-view.ts';
import { forgetFirstTexts, isHandedOff, sendFirstTexts } from './first-texts.ts';
import { proveInvitation } from './invitation-proof.ts';
import { closeLostChats, lockedOutIn, ownLockOutsIn } from './lost-partners.ts';
import { moveMessages } from './move-messages.ts';
import type { DraftManager } from '../../groups/draft-manager/draft-manager.ts';

export interface DirectServiceDeps
  extends ServiceDeps, Pick<DeviceServiceDeps, 'pages' | 'recoveryBoxesOf' | 'windows'> {
  readonly devices: ChatFinderDeps['devices'] & Pick<LazyDeviceService, 'sendChangedValues'>;
  readonly synced: SyncedValues;
  readonly drafts: Pick<DraftManager, 'queueEarlyMessage' | 'returnToDraft' | 'textOf'>;
  readonly labels: {
    readonly partnerLabels: (
      partners: readonly { origin: string; name: string; contacts: readonly Contact[] }[],
    ) => readonly string[];
  };
  readonly notifier: Pick<Notifier, 'knownInvitations' | 'onInvitations'>;
  readonly capabilities: Pick<Capabilities, 'listens' | 'relays' | 'retention'>;
}

type Outcome = Result<null, PeerError>;
type ChatOutcome = Result<GroupRef, PeerError>;
type ChatJob = JobOf<'chat-founding' | 'chat-acceptance'>;

export class DirectService {
  /** Reconcile when a group has been opened or removed, or its members have changed. */
  readonly reconciler: Reconciler;
  readonly #deps: DirectServiceDeps;
  readonly #directStore: DirectStore;
  readonly #inbox: DirectInbox;
  /** Throttles the push notifications to each device. */
  readonly #pushes = new InvitationThrottle();
  #view: DirectView = { invitations: [], chats: [], blocked: [] };
  #isMerging = false;
  #lastFinder: ChatFinder | null = null;

  constructor(deps: DirectServiceDeps) {
    this.#deps = deps;
    this.#directStore = new DirectStore(deps, deps.synced);
    this.#inbox = new DirectInbox(
      this.#directStore,
      () => this.#finder(),
      () => this.reconciler.reconcile(),
      deps,
    );
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcileNow(),
      save: () => this.#directStore.save(),
      onBusyChanged: () => deps.manager.notifyChanged(),
    });
    for (const { invitations } of Object.values(this.#directStore.data.inboxes))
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
      this.#inbox.answer(received.carrier, received.invitation, 'ignored');
      return answer === 'block' ? this.#setBlocked(received, true) : ok(null);
    });
  }

  block(place: Args<'block'>): Promise<Outcome> {
    return this.#command((finder) => this.#setBlockedAt(finder, place, true));
  }

  unblock(place: Args<'unblock'>): Promise<Outcome> {
    return this.#command((finder) => this.#setBlockedAt(finder, place, false));
  }

  #setBlockedAt(finder: ChatFinder, { group, who }: Args<'block'>, isOn: boolean): Outcome {
    const chat = finder.allChats.find(({ session }) => session.ref === group);
    if (chat === undefined) {
      const contact = contactAt(finder, group, who);
      return contact === undefined ? notReady(t.errors.notOpen) : this.#setBlocked(contact, isOn);
    }
    const earlier = finder.everPartnersIn(chat).map((contact) => finder.book.blockOf(contact));
    const times = [chat.session.closing.choice, ...earlier].map((one) =>
      timestampAfter(one, wallNow()),
    );
    blockChat(chat.session, { isOn, at: Math.max(...times) });
    this.#applyBlocks();
    return ok(null);
  }

  #setBlocked(contact: Contact, isOn: boolean): Outcome {
    if (this.#finder().book.isBlocked(contact) !== isOn) this.#inbox.setBlocked(contact, isOn);
    this.#applyBlocks();
    return ok(null);
  }

  /** The chats' settings are written before the list of blocks, so no start finds a block without its closing. */
  #applyBlocks(): void {
    const isUnused = ({ settings }: GroupSession): boolean =>
      !settings?.closing && !settings?.blocked?.length;
    if (this.#directStore.blocks.size === 0 && this.#deps.manager.list().every(isUnused)) return;
    this.#deps.settingsStore.inOneWrite(() => {
      applyBlocks(this.#finder(), this.#inbox);
      this.#inbox.spreadBlocks();
      foldBlocked(this.#finder());
    });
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
    for (const [chat, { group, unsent }] of Object.entries(this.#directStore.sentInvitations)) {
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
    if (chat !== null && chatStageOf(chat) === 'joined') await this.#tellLeft(chat, this.#finder());
  }

  /** Resolves with whether any note was written. */
  async #tellLeft(chat: ActiveMembership, finder: ChatFinder): Promise<boolean> {
    let isTold = false;
    for (const partner of finder.partnersIn(chat)) {
      const note = { kind: 'withdrawal', chat: chat.origin } as const;
      if ((await sendNote(partner.carrier, note, deviceKeysOf(partner))) !== null) isTold = true;
    }
    return isTold;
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
    const begun = await this.#deps.jobs.begin([job], this.#work);
    return begun.ok ? resultOf(must(begun.value[0], 'each job has an attempt')) : begun;
  }

  readonly #work = async (job: ChatJob): Promise<Attempt<GroupRef>> => {
    const finder = this.#finder();
    const carrier = finder.groups.find(({ origin }) => origin === job.group);
    if (carrier === undefined && this.#deps.manager.membershipsIn(job.group).length > 0)
      return LATER;
    if (carrier !== undefined && job.kind === 'chat-founding')
      return attemptOf(
        await createDirectChat(this.#deps, { carrier, person: job.person }, job.ref),
      );
    const received = finder.received.find(
      (one) => one.carrier === carrier && 'chat' in job && one.invitation.chat === job.chat,
    );
    return attemptOf(
      received === undefined ? notReady(t.direct.isGone) : await this.#join(received),
    );
  };

  async #join(received: ReceivedInvitation): Promise<ChatOutcome> {
    const { carrier, invitation } = received;
    invitation.isAccepted = true;
    const begun = this.#finder().sessionWithOrigin(invitation.chat);
    const joined = begun === null ? await joinChat(this.#deps, received) : ok(begun.ref);
    if (joined.ok) this.#inbox.answer(carrier, invitation, 'closed');
    else delete invitation.isAccepted;
    this.#directStore.save();
    return joined;
  }

  async #reconcileNow(): Promise<void> {
    closeLostChats(this.#finder(), this.#deps.manager.list());
    await this.#inbox.notes.listen(this.#finder().groups);
    this.#inbox.followAnswers();
    await this.#reconcileClosings();
    await this.#deps.jobs.resume(['chat-founding', 'chat-acceptance'], this.#work);
    // These may have added a chat.
    closeLostChats(this.#finder(), this.#deps.manager.list());
    const finder = this.#finder();
    this.#isMerging = false;
    for await (const chat of inTimeSlices(finder.chats)) {
      const stage = chatStageOf(chat);
      if (stage === 'inviting') await this.#advanceInvitation(chat, finder);
      else await this.#forgetSentInvitation(chat.origin, finder);
      if (stage === 'joined') await this.#addAliases(chat, finder);
      if (chat.session.settings?.clubRelays !== undefined)
        await followClub(chat, finder.partnersIn(chat));
    }
    await this.#followReach(finder);
    await this.#withdrawAbandonedInvitations(finder);
    await this.#cancelWithdrawnJoins(finder);
    this.#archiveSuperseded(finder);
    notifyInviters(finder, this.#deps.settingsStore);
    await this.#deps.devices.sendChangedValues();
    this.#forgetLeftGroups();
    forgetFirstTexts(finder);
    this.#updateView();
  }

  async #reconcileClosings(): Promise<void> {
    const { manager, settingsStore } = this.#deps;
    this.#inbox.spreadBlocks();
    await syncClosings(this.#deps, this.#deps.synced, this.#finder());
    this.#applyBlocks();
    await syncClosings(this.#deps, this.#deps.synced, this.#finder());
    const finder = this.#finder();
    // A group that is still opening may be the one with the block.
    if (
      this.#directStore.blocks.size > 0 &&
      manager.list().every(({ phase }) => phase.kind !== 'opening')
    )
      await releaseChats(this.#deps, finder);
    // The note is that of a deleted chat. It stops the partner's app, also towards a device of the user that has yet to hear of the block.
    for (const chat of finder.allChats) {
      const { closing, hasToldPartner = false, ref } = chat.session.settings ?? {};
      if (ref && closing !== undefined && !hasToldPartner && (await this.#tellLeft(chat, finder)))
        settingsStore.updateGroupNow(ref, { hasToldPartner: true });
    }
    for (const received of finder.received.filter((one) => finder.isBlocked(one)))
      await this.#turnDown(received, finder);
  }

  /** Cancels the join to a blocked sender's chat. After the block it ends that chat, which the sender's app would merge into the next one. */
  async #turnDown(received: ReceivedInvitation, finder: ChatFinder): Promise<void> {
    const { carrier, invitation } = received;
    const session = finder.sessionWithOrigin(invitation.chat);
    const isBlocked = finder.book.isBlocked(received);
    if (isBlocked && session?.phase.kind === 'joining') {
      invitation.state = 'ignored';
      await this.#deps.manager.removeAndStop(session);
    }
    if (isBlocked || session !== null || invitation.state === 'closed') return;
    const note = { kind: 'withdrawal', chat: invitation.chat } as const;
    if ((await sendNote(carrier, note, deviceKeysOf(received))) === null) return;
    invitation.isWithdrawn = true;
    this.#inbox.answer(carrier, invitation, 'closed');
  }

  /** A person has one row in the list: a chat that has ended goes into the archive once there is a new one. */
  #archiveSuperseded(finder: ChatFinder): void {
    for (const chat of finder.allChats) {
      const { closing, directChat, settings } = chat.session;
      if (settings?.isSuperseded === true || !closing.isClosed) continue;
      if (finder.allPartnersIn(chat).some((contact) => finder.chatsWith(contact).length > 0))
        directChat.onSuperseded();
    }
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
    if (preferred !== undefined) return this.#merge(chat, activeMembershipOf(preferred.session));
    if (isOrphan(chat) || others.some(({ stage }) => stage === 'joining')) return;
    const rivals = finder.usableInvitationsOf(contact);
    const winner = rivals.findLast(({ invitation }) => invitation.chat < chat.origin);
    if (winner === undefined) await this.#invite(chat, contact, finder);
    else await this.#accept(winner);
  }

  /** Invites each of the addressee's devices once. Resends if the addressee starts a rival chat, a sign that the invitation was lost. */
  async #invite(chat: ActiveMembership, contact: Contact, finder: ChatFinder): Promise<void> {
    const { person, carrier } = contact;
    const rivals = finder.usableInvitationsOf(contact);
    const link = chat.peer.direct.link();
    if (link === null) return;
    const sent = (this.#directStore.sentInvitations[chat.origin] ??= {
      group: carrier.origin,
      person,
      told: [],
      rivals: [],
    });
    const devices = currentDevicesOf(person, carrier.status);
    const { pages } = this.#deps;
    if (pages?.isServing(carrier.session.ref) === true && devices.some(({ learner }) => learner)) {
      await pages.serve(chat.session.ref);
    }
    // The rival invitations will soon be withdrawn, and must not prompt the user once the addressee has joined this chat.
    for (const rival of rivals.filter(({ invitation }) => invitation.state === 'open')) {
      this.#inbox.answer(rival.carrier, rival.invitation, 'ignored');
    }
    const rivalIds = rivals.map(({ invitation }) => invitation.chat);
    if (rivalIds.some((id) => !sent.rivals.includes(id))) sent.told = [];
    sent.rivals = rivalIds;
    const to = devices.map(({ key }) => key).filter((key) => !sent.told.includes(key));
    if (to.length > 0) {
      const elsewhere = finder.groups.filter(({ origin }) => origin !== carrier.origin);
      const aliases = aliasesFor(chat.origin, carrier.status.key, elsewhere)
        .slice(0, INVITATION_ALIASES_MAX)
        .map(base64UrlOf);
      const proof = proveInvitation(chat, carrier);
      const note = await sendNote(carrier, { kind: 'invitation', link, aliases, ...proof }, to);
      if (note !== null) {
        sent.told.push(...to);
        const rings = to.filter((device) => this.#pushes.tryTake(device));
        sent.rings = [...(sent.rings ?? []), ...rings.map((device) => ({ device, note }))];
      }
    }
    notifyInvited(chat, carrier, sent);
    await sendFirstTexts(chat, carrier, sent);
    const aheadIds = sent.unsent;
    if (aheadIds === undefined || !isHandedOff(carrier, sent)) return;
    chat.session.directChat.trackSentAhead(aheadIds);
    delete sent.unsent;
  }

  /** Forgets a sent invitation and deletes its first-texts note. An invitation with such a note is kept until its carrier is open. */
  async #forgetSentInvitation(chat: string, finder: ChatFinder): Promise<void> {
    const { sentInvitations } = this.#directStore;
    const sent = sentInvitations[chat];
    if (sent?.firstTexts !== undefined) {
      const carrier = finder.groups.find(({ origin }) => origin === sent.group);
      if (carrier === undefined) return;
      await carrier.peer.messages.deleteMessage({ message: sent.firstTexts.note });
    }
    delete sentInvitations[chat];
  }

  /** Writes the user's aliases that the chat's log lacks, so that the partner recognises the user in other groups. */
  async #addAliases(chat: ActiveMembership, finder: ChatFinder): Promise<void> {
    // Wait until the peer has caught up, because its log may still lack the aliases that the user has already added.
    if (chat.status.progress !== null) return;
    const stored = aliasesIn(chat.peer);
    const subject = { chat: chat.origin, person: personKeyOf(chat.status) };
    const lacking = finder.groups.filter(
      ({ origin, status }) => !stored.hasTagOf({ ...subject, origin, device: status.key }),
    );
    for (const alias of aliasesFor(chat.origin, subject.person, lacking))
      await chat.peer.direct.addAlias(alias);
  }

  /** Merges the unjoined chat `from` into `to`, and leaves `from`. While the user has a draft open in `from`, only moves its messages. */
  async #merge(from: ActiveMembership, to: ActiveMembership | null): Promise<void> {
    if (to === null) return;
    const { drafts, windows } = this.#deps;
    const { ref } = from.session;
    const draft = (): string => drafts.textOf(ref);
    this.#isMerging = true;
    if (draft() === '') windows.replace(ref, to.session.ref);
    const isMoved = await moveMessages(from, to, this.#directStore);
    const currentFrom = activeMembershipOf(from.session);
    if (
      !isMoved ||
      windows.isShown(ref) ||
      currentFrom === null ||
      chatStageOf(currentFrom) !== 'inviting'
    )
      return;
    if (draft() !== '') drafts.returnToDraft({ group: to.session.ref, text: draft() });
    await this.#deps.leaving.leave(from.session);
  }

  /** Withdraws the invitations to chats that the user has left, and forgets those to closed chats. */
  async #withdrawAbandonedInvitations(finder: ChatFinder): Promise<void> {
    const { sentInvitations } = this.#directStore;
    for (const [chat, { group, told }] of Object.entries(sentInvitations)) {
      const carrier = finder.groups.find(({ origin }) => origin === group);
      const session = finder.sessionWithOrigin(chat);
      if (session?.directChat.replacement !== undefined || session?.closing.isReadOnly === true)
        await this.#forgetSentInvitation(chat, finder);
      if (session !== null || carrier === undefined) continue;
      if (
        told.length === 0 ||
        (await sendNote(carrier, { kind: 'withdrawal', chat }, told)) !== null
      ) {
        await this.#forgetSentInvitation(chat, finder);
      }
    }
  }

  /**
   * Cancels the joins whose invitation was withdrawn, and moves their early messages to another chat with the same person. If there is no
   * such chat, a join that has early messages is kept.
   */
  async #cancelWithdrawnJoins(finder: ChatFinder): Promise<void> {
    const { drafts, manager } = this.#deps;
    for (const received of finder.received) {
      const { chat, isWithdrawn } = received.invitation;
      const joining = isWithdrawn === true ? finder.sessionWithOrigin(chat) : null;
      if (joining?.phase.kind !== 'joining') continue;
      const other = finder.chatsWith(received).find(({ origin }) => origin !== chat);
      const early = joining.earlyMessages.read();
      if (other === undefined && early.length > 0) continue;
      for (const { text } of early)
        drafts.queueEarlyMessage({ group: other?.session.ref ?? '', text });
      joining.earlyMessages.write([]);
      await manager.removeAndStop(joining);
    }
  }

  #forgetLeftGroups(): void {
    const origins = new Set(this.#deps.settingsStore.groups().map(({ origin }) => origin));
    const { inboxes, moved } = this.#directStore.data;
    const { sentInvitations } = this.#directStore;
    for (const byOrigin of [inboxes, moved]) {
      for (const origin of Object.keys(byOrigin)) if (!origins.has(origin)) delete byOrigin[origin];
    }
    for (const [chat, { group }] of Object.entries(sentInvitations))
      if (!origins.has(group)) delete sentInvitations[chat];
    // An app without groups may pass to another user.
    const isEmpty = this.#deps.settingsStore.refs().length === 0;
    if (isEmpty) this.#directStore.data.blocks = undefined;
    this.#deps.synced.forget(({ kind, scope }) =>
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
    this.#deps.settingsStore.inOneWrite(() => this.#labelPartners(finder));
    if (!isDeepEqual(view, before)) this.#deps.manager.notifyChanged();
  }

  /** A chat's title is its partner's label. */
  #labelPartners(finder: ChatFinder): void {
    const { labels, manager } = this.#deps;
    const isOpening = manager.list().some(({ phase }) => phase.kind === 'opening');
    const partners = finder.chats.flatMap((chat) => {
      const initial = finder.initialContactOf(chat);
      const contacts = initial === null ? finder.allPartnersIn(chat) : [initial];
      // The group that tells who the partner is may open yet.
      if (contacts.length === 0 && isOpening) return [];
      return { ...chat, contacts, name: sanitizeLine(groupTitleOf(chat.status) ?? '') };
    });
    const given = labels.partnerLabels(partners);
    for (const [at, { name, session }] of partners.entries())
      session.directChat.setTitleSuffix(must(given[at], 'each has a label').slice(name.length));
  }
}

function contactAt(
  finder: ChatFinder,
  group: GroupRef,
  person: PersonKey | null,
): Contact | undefined {
  const carrier = finder.groups.find(({ session }) => session.ref === group);
  return carrier === undefined || person === null ? undefined : { carrier, person };
}

/** Signs one alias per group with other people, which links the user's key there to the key `subject`. See keys/alias.ts. */
function aliasesFor(
  chat: string,
  subject: DeviceOrPersonKey,
  groups: readonly ActiveMembership[],
): readonly Uint8Array[] {
  return groups
    .filter(({ status }) => partnerOf(status) !== null)
    .map(({ peer }) => peer.direct.signAlias(chat, subject));
}

function sendNote(
  { peer }: ActiveMembership,
  note: DirectNote,
  devices: readonly string[],
): Promise<string | null> {
  return writeNote(peer, 'direct', note, devices);
}
