/**
 * What one window looks at: a group or the first card, what is typed there, and what it has not been told yet. It answers
 * the page's requests about that. Another window would have a viewer of its own, and both the same groups.
 */
import type {
  AppView,
  FormError,
  GroupCard,
  GroupEvent,
  GroupRef,
  Invitation,
  JoinForm,
  NewIdentity,
  PageEvent,
  Snapshot,
  StartForm,
  StartView,
  Update,
} from '../../../../shared/ipc/contract.ts';
import {
  type Answer,
  type Answers,
  type Args,
  REQUESTS,
  type VIEWER_REQUESTS,
} from '../../../../shared/ipc/requests.ts';
import type { MessageId, NodeError, TopicId, TopicView } from '../../../../shared/model.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { hexOf } from '../../bytes.ts';
import { parseInvite } from '../../keys/invite.ts';
import { draftKey } from '../drafts/draft-keys.ts';
import { dropDeletedEdits, mayBringDeletion } from '../drafts/edit-drafts.ts';
import { forwardFile } from '../forwarding.ts';
import type { SettingsStore, JoinRecord } from '../settings-store.ts';
import type { GroupManager } from '../group-manager.ts';
import type { Neighbours } from '../discovery.ts';
import type { OpenGroup } from '../open-group.ts';
import { groupOf, type Opening, seedsOf, type Through, toJoin, toStart } from '../opening.ts';
import { EventBatcher } from './event-batcher.ts';
import { FIRST_PORT } from '../../../platform/network/free-port.ts';
import { EVERYWHERE, type Prefill, proposeIdentity } from './onboarding-defaults.ts';
import { Drafts } from '../drafts/drafts.ts';
import type { SharedTimer } from '../../network/shared-timer.ts';

/** What a viewer needs around it. */
export interface WindowSessionOptions {
  readonly home: GroupManager;
  readonly groups: SettingsStore;
  /** Others in the same network. */
  readonly neighbours: Pick<
    Neighbours,
    'answer' | 'ask' | 'giveUp' | 'hide' | 'search' | 'show' | 'view'
  >;
  readonly version: string;
  /** A newer version of the app. */
  readonly update: () => Update | null;
  /** The locale of the system's regional settings. */
  readonly region: string;
  /** See `AppView.isTile`. */
  readonly isTile?: boolean;
  /** The values that the command line gives to the form. */
  readonly prefill: Prefill;
  /** Rings whenever the panel's latency, phi and lag shall be renewed. */
  readonly statusPolls: Pick<SharedTimer, 'add'>;
  /** Tells the window, if there is one. */
  readonly send: (event: PageEvent) => void;
}

/** Changes of the cards are sent after this time, milliseconds. By then the page has said what it has read. */
const cardsMs = 100;
/** After new entries, the status follows within this time, milliseconds. */
const statusSoonMs = 50;

/** After these the node's counts are others, which it does not say by itself. */
const NEWS: ReadonlySet<GroupEvent['kind']> = new Set([
  'message-accepted',
  'message-ordered',
  'rows-changed',
]);

export class WindowSession implements Answers<typeof VIEWER_REQUESTS> {
  readonly #options: WindowSessionOptions;
  readonly #outbox: EventBatcher;
  /** By {@link draftKey}. */
  readonly #drafts = new Map<string, Drafts>();
  /** Errors that came while their group was not on screen. */
  readonly #notices = new Map<GroupRef, NodeError>();
  #selected: GroupRef | null;
  #prefill: Prefill;
  #start: StartView;
  #decided: Promise<void> = Promise.resolve();
  /** What the page was last told about the app, as text. */
  #told = '';
  #isVisible = true;
  #cardsTimer: NodeJS.Timeout | null = null;
  #stopPolling: (() => void) | null = null;
  #soon: NodeJS.Timeout | null = null;

  constructor(options: WindowSessionOptions) {
    const { groups, home, prefill, send, version } = options;
    this.#options = options;
    this.#outbox = new EventBatcher(send);
    this.#selected = [...groups.groups(), ...groups.joins()][0]?.ref ?? null;
    this.#prefill = prefill;
    const proposed = { id: null, name: '', host: EVERYWHERE, port: FIRST_PORT };
    this.#start = { proposed, invite: '', isCopied: false, error: null, version };
    home.show(this);
  }

  /** The page is told nothing until it is known what it shows first. */
  wait(decided: Promise<void>): void {
    this.#decided = decided;
  }

  /** Whose conversation is on screen, if the window is; null for the first card. */
  get selected(): GroupRef | null {
    return this.#selected;
  }

  /** What the app shows, whichever group is selected. */
  view(): AppView {
    const { groups, home, neighbours } = this.#options;
    return {
      groups: home.list().map((group) => {
        const early = group.phase.kind === 'open' ? [] : groups.early(addresseeOf(group));
        return {
          ...group.card(),
          ...this.#draftsOnCard(group.ref),
          ...(early.length > 0 && { early }),
        };
      }),
      selected: this.#selected,
      settings: groups.settings(),
      region: this.#options.region,
      ...(this.#options.isTile === true && { isTile: true }),
      start: this.#start,
      nearby: neighbours.view(),
      update: this.#options.update(),
    };
  }

  /** Later changes apply on top of it. */
  async getApp(): Promise<AppView> {
    await this.#decided;
    const view = this.view();
    this.#told = JSON.stringify(view);
    return view;
  }

  async getSnapshot({ group: ref }: Args<'getSnapshot'>): Promise<Snapshot | null> {
    const { groups, home } = this.#options;
    await Promise.all([home.get(ref)?.count(), dropDeletedEdits(groups, home.get(ref))]);
    this.#outbox.flush();
    const group = home.get(ref);
    if (group === null) return null;
    const view = group.view();
    const notice = this.#notices.get(ref) ?? null;
    this.#notices.delete(ref);
    const isOpen = view.phase.kind === 'open';
    const { topic } = view.conversation;
    if (view.status !== null && topic === undefined) this.#adoptOrphans(ref, view.status.topics);
    const draft = isOpen || view.phase.kind === 'joining' ? this.#draftOf(ref, topic).words() : '';
    return { ...view, draft, aim: isOpen ? groups.aim(ref, topic) : null, notice };
  }

  selectGroup({ group }: Args<'selectGroup'>): null {
    this.select(group);
    return null;
  }

  /** Until the disk has the message, the text is kept as a draft. */
  async sendMessage({
    group: ref,
    re,
    text,
    topic,
  }: Args<'sendMessage'>): Promise<Answer<'sendMessage'>> {
    const participant = this.#options.home.get(ref)?.participant ?? null;
    if (participant === null) return REQUESTS.sendMessage.unanswered(t.errors.notOpen);
    const sent = participant.ask(({ messages: speech }) =>
      speech.sendMessage(text, { re: re ?? undefined, topic }),
    );
    // An answer goes into the topic of its message, also when it is written in the view of all topics.
    const isInTopic = this.#options.groups.group(ref)?.topic !== undefined;
    return this.#draftOf(ref, isInTopic ? topic : undefined).keepUntil(sent, text);
  }

  /** Keeps a message until the group has let this user in. That may have happened while the page asked. */
  sendEarly({ group: ref, text }: Args<'sendEarly'>): null {
    this.#changeEarly(ref, (texts) => [...texts, text]);
    this.#sendEarlyOnes(ref);
    return null;
  }

  deleteEarly({ group: ref, index }: Args<'deleteEarly'>): null {
    this.#changeEarly(ref, (texts) => texts.toSpliced(index, 1));
    return null;
  }

  #changeEarly(ref: GroupRef, change: (texts: readonly string[]) => readonly string[]): void {
    const { groups, home } = this.#options;
    const group = home.get(ref);
    if (group === null) return;
    const to = addresseeOf(group);
    groups.saveEarly(to, change(groups.early(to)));
    this.#tellCards();
  }

  /** Each text is a part of the draft until the node has it. So a crash neither loses it nor sends it twice. */
  #sendEarlyOnes(ref: GroupRef): void {
    const { groups, home } = this.#options;
    const group = home.get(ref);
    if (group?.phase.kind !== 'open') return;
    const to = addresseeOf(group);
    for (const text of groups.early(to)) void this.sendMessage({ group: ref, text, re: null });
    groups.saveEarly(to, []);
  }

  forwardFile(args: Args<'forwardFile'>): Promise<Answer<'forwardFile'>> {
    return forwardFile(this.#options.home, args);
  }

  /** Keeps unsent text, also of a group that is just being left. */
  saveDraft({ group, text, topic }: Args<'saveDraft'>): null {
    const of = this.#options.home.get(group);
    if (of === null) return null;
    // The page saves what is typed while it is typed.
    of.presences.typed(text === '');
    this.#draftOf(group, topic).setWords(text);
    this.renew();
    return null;
  }

  returnToDraft({ group, text, topic }: Args<'returnToDraft'>): null {
    if (this.#options.home.get(group) !== null) this.#draftOf(group, topic).takeBack(text);
    this.renew();
    return null;
  }

  /** Keeps what the unsent text is to be. */
  saveAim({ aim, group, topic }: Args<'saveAim'>): null {
    const of = this.#options.home.get(group);
    if (of === null) return null;
    of.presences.typed(aim?.kind !== 'edit' || aim.typed === aim.text);
    this.#options.groups.saveAim(group, aim, topic);
    void dropDeletedEdits(this.#options.groups, of);
    return null;
  }

  startGroup(form: StartForm): Promise<Result<null, FormError>> {
    return this.#enter(toStart(form));
  }

  /**
   * Joins by what the form says; succeeds once the node is up and dialling. An invite to a group of this
   * user shows that group: nobody means to be in it twice.
   */
  async joinGroup({ seed, invite, code, ...wished }: JoinForm): Promise<Result<null, FormError>> {
    if (await this.#showGroupOf(invite)) return ok(null);
    const through: Through = {
      seeds: seed === '' ? [] : [seed],
      invite: invite === '' ? null : invite,
      code: code === '' ? null : code,
    };
    const { groups, home } = this.#options;
    const ref = groups.newRef();
    const joined = await this.#enter(toJoin(wished, through), ref);
    if (joined.ok) this.#endJoins(groupOf(invite));
    const isJoining = home.get(ref)?.phase.kind === 'joining';
    if (isJoining) groups.rememberJoin({ ref, ...wished, ...through });
    return joined;
  }

  /**
   * Joins a group as the command line says. If the group does not answer before the app ends, that is forgotten: the next
   * command line says where to go.
   */
  join(wished: NewIdentity, through: Through): Promise<Result<null, FormError>> {
    return this.#enter(toJoin(wished, through));
  }

  /** The first card then shows what was typed. */
  async cancelJoin({ group: ref }: Args<'cancelJoin'>): Promise<null> {
    const group = this.#options.home.get(ref);
    if (group?.phase.kind !== 'joining') return null;
    this.#options.groups.saveEarly(addresseeOf(group), []);
    if (this.#selected === ref) this.showForm(group.wished ?? {});
    await this.#options.home.drop(group);
    return null;
  }

  /** Offers to join a group anew, as somebody new. */
  joinAgain({ group }: Args<'joinAgain'>): null {
    const link = this.#options.home.get(group)?.participant?.rejoinLink() ?? null;
    if (link !== null) this.showForm({ invite: link });
    return null;
  }

  async leaveGroup({ group: ref }: Args<'leaveGroup'>): Promise<null> {
    const group = this.#options.home.get(ref);
    if (group !== null) await this.#options.home.leaveForGood(group);
    return null;
  }

  /** What an invite says, or why it says nothing. */
  readInvite({ link }: Args<'readInvite'>): Result<Invitation, FormError> {
    const invite = parseInvite(link);
    if (!invite.ok) {
      const message = /lockstep:/i.test(link) ? t.invitation.damaged : t.invitation.none;
      return err({ field: 'invite', code: 'BAD_INVITE', message });
    }
    const { by = '', group, name, seeds } = invite.value;
    const known = this.#options.home.knownBy(link)?.ref ?? null;
    return ok({ group: hexOf(group), name, by, seeds, known });
  }

  async showNearby({ group, isOn }: Args<'showNearby'>): Promise<null> {
    const { home, neighbours } = this.#options;
    const name = home.get(group)?.card().name;
    if (!isOn) neighbours.hide(group);
    else if (name !== undefined) await neighbours.show(group, name);
    return null;
  }

  askNearby({ id, name }: Args<'askNearby'>): null {
    if (id === null) this.#options.neighbours.giveUp();
    else void this.#options.neighbours.ask(id, name);
    return null;
  }

  searchNearby(): null {
    this.#options.neighbours.search();
    return null;
  }

  answerAsker({ asker, isWelcome }: Args<'answerAsker'>): null {
    this.#options.neighbours.answer(asker, isWelcome);
    return null;
  }

  /** Shows a group, or with null the first card. The others stay open. */
  select(ref: GroupRef | null): void {
    const { groups, home } = this.#options;
    const group = ref === null ? null : home.get(ref);
    if ((ref !== null && group === null) || home.hasEnded) return;
    if (group !== null && group.refusal !== null) {
      this.#backToForm(group);
      return;
    }
    this.#selected = ref;
    this.#watch();
    if (ref === null) {
      void this.propose();
    } else {
      groups.note(ref, { openedAt: Date.now() });
      this.#start = { ...this.#start, error: null };
    }
    this.#tellCards();
  }

  /** Shows a group, and in it this message. */
  async showMessage(ref: GroupRef, message: MessageId): Promise<void> {
    this.select(ref);
    // It may belong to another topic than the one that was on screen.
    await this.#options.home.get(ref)?.showTopic({ topic: null });
    this.hear(ref, { kind: 'message-wanted', payload: message });
  }

  /** Tells whether anybody can see the window. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#watch();
  }

  /** Shows the first card, with what is proposed there and why the last attempt came to nothing. */
  showForm(prefill: Prefill, error: FormError | null = null): void {
    this.#prefill = { ...this.#prefill, isCopied: false, ...prefill };
    const { invite = '', isCopied = false } = this.#prefill;
    this.#start = { ...this.#start, invite, isCopied, error };
    this.select(null);
  }

  /** An invite from outside the app: shows the group that it leads to, or fills the first card with it. */
  async showInvite(invite: string): Promise<void> {
    if (await this.#showGroupOf(invite)) return;
    // The user has typed a name already if an older invite to this group still waits.
    const [older] = this.#joinsTo(groupOf(invite));
    this.showForm({ invite, ...(older && { name: older.name }) });
  }

  /** Joins the group whose member has let this user in. The first card has said before what a way through the internet means. */
  async enterNearby(invite: string, name: string): Promise<void> {
    if (name === '') {
      if (!(await this.#showGroupOf(invite))) this.showForm({ name, invite });
      return;
    }
    const asked = { ...this.#start.proposed, name, seed: '', invite, code: '' };
    const joined = await this.joinGroup(asked);
    if (!joined.ok) this.showForm({ name, invite }, joined.error);
  }

  /** Tells the page what happens in the selected group. */
  hear(ref: GroupRef, event: GroupEvent): void {
    const { groups, home } = this.#options;
    if (event.kind === 'phase-changed') this.#sendEarlyOnes(ref);
    if (mayBringDeletion(event)) void dropDeletedEdits(groups, home.get(ref));
    if (event.kind === 'error-reported' && !this.#isSeen(ref, event.payload)) {
      this.#notices.set(ref, event.payload);
      return;
    }
    // A wrong clock concerns all groups, so the one on screen says it.
    const group = event.kind === 'error-reported' ? this.#selected : ref;
    if (group === null || group !== this.#selected) return;
    this.#outbox.push({ ...event, group });
    if (event.kind === 'phase-changed') this.#outbox.flush();
    if (NEWS.has(event.kind) && this.#stopPolling !== null) {
      this.#soon ??= setTimeout(() => this.#renewStatus(), statusSoonMs);
    }
  }

  #isSeen(ref: GroupRef, { code }: NodeError): boolean {
    const isOpen = this.#options.home.get(ref)?.phase.kind === 'open';
    return isOpen && (this.#selected === ref || (code === 'CLOCK' && this.#selected !== null));
  }

  /** The cards may have changed. */
  renew(): void {
    this.#cardsTimer ??= setTimeout(() => this.#tellCards(), cardsMs);
  }

  /** A new group could not be opened; it says why. */
  refuse(group: OpenGroup): void {
    if (this.#selected === group.ref) this.#backToForm(group);
  }

  /** A group is no longer in the list. */
  forget(ref: GroupRef): void {
    if (this.#selected === ref) this.select(this.#options.home.list()[0]?.ref ?? null);
    this.#tellCards();
  }

  /** Opens a group that is new here. The form stays on screen until it is known that it can go on. */
  async #enter(
    opening: Opening,
    ref = this.#options.groups.newRef(),
  ): Promise<Result<null, FormError>> {
    const before = this.#selected;
    const { port } = opening.identity;
    // If another program has taken the port that the app has proposed, the app chooses another one and says nothing.
    const isAnyPort = port === this.#start.proposed.port && port !== this.#options.prefill.port;
    const entered = await this.#options.home.enter(ref, opening, isAnyPort);
    if (!entered.ok) return entered;
    // A group that answers at once is open before it is in the list.
    this.#sendEarlyOnes(ref);
    this.#prefill = {};
    this.#start = { ...this.#start, invite: '', error: null };
    // If the person has turned to another group meanwhile, that one stays on screen.
    if (this.#selected === before) this.select(ref);
    return entered;
  }

  /**
   * Shows the group of an invite; false if this user is not in it. If nobody is reached there, the addresses of the
   * invite help.
   */
  async #showGroupOf(invite: string): Promise<boolean> {
    const group = this.#options.home.knownBy(invite);
    if (group === null) return false;
    this.select(group.ref);
    if (!group.hasCompany) await group.reopen({ seeds: seedsOf(invite) });
    return true;
  }

  /** This user has a newer invite to the group. With both they would become two members. */
  #endJoins(id: string | null): void {
    const { home } = this.#options;
    for (const { ref } of this.#joinsTo(id)) {
      const group = home.get(ref);
      if (group !== null) void home.drop(group);
    }
  }

  /** The joins that wait with an invite to the group with this id. */
  #joinsTo(id: string | null): readonly JoinRecord[] {
    if (id === null) return [];
    return this.#options.groups.joins().filter(({ invite }) => groupOf(invite ?? '') === id);
  }

  /** Nothing came of a join: the form shows the reason at its field. */
  #backToForm(group: OpenGroup): void {
    const { refusal } = group;
    if (refusal !== null) this.showForm(refusal.wished, refusal.error);
    void this.#options.home.drop(group);
  }

  /** Renews what the first card proposes. A port that was proposed here is replaced silently if it is taken later. */
  async propose(): Promise<NewIdentity> {
    const proposed = await proposeIdentity(this.#options.groups.groups(), this.#prefill);
    this.#start = { ...this.#start, proposed };
    this.renew();
    return proposed;
  }

  #draftOf(ref: GroupRef, topic: TopicId | undefined): Drafts {
    const key = draftKey(ref, topic);
    const known = this.#drafts.get(key) ?? new Drafts(this.#options.groups, ref, topic);
    this.#drafts.set(key, known);
    return known;
  }

  #draftsOnCard(ref: GroupRef): Pick<GroupCard, 'draftTopics' | 'hasDraft' | 'shownTopic'> {
    const { groups } = this.#options;
    const shownTopic = groups.group(ref)?.topic;
    const draftTopics = groups
      .draftTopics(ref)
      .filter((topic) => this.#draftOf(ref, topic).words() !== '')
      .map((topic) => topic ?? null);
    const hasDraft = draftTopics.length > 0;
    return { hasDraft, ...(hasDraft && { draftTopics }), ...(shownTopic && { shownTopic }) };
  }

  /** A group that has gone on without some members may have lost topics. Their drafts move to the view of all topics. */
  #adoptOrphans(ref: GroupRef, topics: readonly TopicView[] = []): void {
    const { groups } = this.#options;
    for (const topic of groups.draftTopics(ref)) {
      if (topic === undefined || topics.some(({ id }) => id === topic)) continue;
      const orphan = this.#draftOf(ref, topic);
      this.#draftOf(ref, undefined).takeBack(orphan.words());
      orphan.setWords('');
      groups.saveAim(ref, null, topic);
    }
  }

  /** Keeps the figures of a group up to date while somebody can see them. */
  #watch(): void {
    this.#stopWatching();
    if (!this.#isVisible || this.#selected === null) return;
    this.#renewStatus();
    this.#stopPolling = this.#options.statusPolls.add(() => this.#renewStatus());
  }

  #renewStatus(): void {
    if (this.#soon !== null) clearTimeout(this.#soon);
    this.#soon = null;
    const { hasEnded } = this.#options.home;
    if (hasEnded) this.#stopWatching();
    else if (this.#selected !== null) this.#options.home.get(this.#selected)?.renewStatus();
  }

  #stopWatching(): void {
    this.#stopPolling?.();
    if (this.#soon !== null) clearTimeout(this.#soon);
    this.#stopPolling = null;
    this.#soon = null;
  }

  #tellCards(): void {
    if (this.#cardsTimer !== null) clearTimeout(this.#cardsTimer);
    this.#cardsTimer = null;
    if (this.#options.home.hasEnded) return;
    const payload = this.view();
    const text = JSON.stringify(payload);
    if (text === this.#told) return;
    this.#told = text;
    this.#outbox.push({ kind: 'app-changed', payload });
    this.#outbox.flush();
  }
}

/** Early messages are kept for the group that an invite names. If the invite is refused, they go out with the next one. */
function addresseeOf({ ref, wished }: OpenGroup): string {
  return groupOf(wished?.invite ?? '') ?? ref;
}
