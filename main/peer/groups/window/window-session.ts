/**
 * The main process's state for one window: the selected group or the start screen, and the events queued for the
 * renderer. It answers the requests about that state. A second window would get its own session on the same groups.
 */
import type {
  AppView,
  FormError,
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
import type { Answer, Answers, Args, VIEWER_REQUESTS } from '../../../../shared/ipc/requests.ts';
import type { MessageId, NodeError } from '../../../../shared/model.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { hexOf } from '../../bytes.ts';
import { parseInvite } from '../../keys/invite.ts';
import { dropDeletedEdits, mayBringDeletion } from '../drafts/edit-drafts.ts';
import { forwardFile } from '../forwarding.ts';
import type { SettingsStore, JoinRecord } from '../settings-store.ts';
import type { GroupListener, GroupManager } from '../group-manager.ts';
import type { Neighbours } from '../discovery.ts';
import type { OpenGroup } from '../open-group.ts';
import { groupOf, type Opening, seedsOf, toJoin, toStart } from '../opening.ts';
import { EventBatcher } from './event-batcher.ts';
import { FIRST_PORT } from '../../../platform/network/free-port.ts';
import { EVERYWHERE, type Prefill, proposeIdentity } from './onboarding-defaults.ts';
import { ComposerState } from './composer-state.ts';
import { StatusPoller } from './status-poller.ts';
import type { Through } from '../through.ts';
import type { Timer } from '../../platform/runtime.ts';
import type { SharedTimer } from '../../network/shared-timer.ts';

export interface WindowSessionOptions {
  readonly manager: GroupManager;
  readonly groups: SettingsStore;
  /** Others in the same network. */
  readonly neighbours: Pick<
    Neighbours,
    'answer' | 'ask' | 'giveUp' | 'hide' | 'search' | 'show' | 'view'
  >;
  readonly version: string;
  /** The user's login name; empty if there is no usable one. */
  readonly accountName: () => string;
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

/** After these the node's counts are others, which it does not say by itself. */
const ENTRY_EVENTS: ReadonlySet<GroupEvent['kind']> = new Set([
  'message-accepted',
  'message-ordered',
  'rows-changed',
]);

export class WindowSession implements Answers<typeof VIEWER_REQUESTS>, GroupListener {
  readonly composer: ComposerState;
  readonly #options: WindowSessionOptions;
  readonly #events: EventBatcher;
  readonly #poller: StatusPoller;
  /** Errors that came while their group was not on screen. */
  readonly #notices = new Map<GroupRef, NodeError>();
  #selected: GroupRef | null;
  #prefill: Prefill;
  #start: StartView;
  #decided: Promise<void> = Promise.resolve();
  /** What the page was last told about the app, as text. */
  #lastSent = '';
  #isVisible = true;
  #cardsTimer: Timer | null = null;

  constructor(options: WindowSessionOptions) {
    const { groups, manager, prefill, send, version } = options;
    this.#options = options;
    this.#events = new EventBatcher(send);
    this.#poller = new StatusPoller(options.statusPolls, () => this.#renewStatus());
    this.composer = new ComposerState({
      manager,
      groups,
      onDraftChanged: () => this.renew(),
      onEarlyChanged: () => this.#emitAppView(),
    });
    this.#selected = [...groups.groups(), ...groups.joins()][0]?.ref ?? null;
    this.#prefill = prefill;
    const proposed = { id: null, name: '', host: EVERYWHERE, port: FIRST_PORT };
    this.#start = { proposed, invite: '', isCopied: false, error: null, version };
    manager.subscribe(this);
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
    const { groups, manager, neighbours } = this.#options;
    return {
      groups: manager.list().map((group) => ({ ...group.card(), ...this.composer.onCard(group) })),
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
    this.#lastSent = JSON.stringify(view);
    return view;
  }

  async getSnapshot({ group: ref }: Args<'getSnapshot'>): Promise<Snapshot | null> {
    const { groups, manager } = this.#options;
    await Promise.all([manager.get(ref)?.count(), dropDeletedEdits(groups, manager.get(ref))]);
    this.#events.flush();
    const group = manager.get(ref);
    if (group === null) return null;
    const view = group.view();
    const notice = this.#notices.get(ref) ?? null;
    this.#notices.delete(ref);
    const isOpen = view.phase.kind === 'open';
    const { topic } = view.conversation;
    if (view.status !== null && topic === undefined)
      this.composer.adoptOrphans(ref, view.status.topics);
    const draft = isOpen || view.phase.kind === 'joining' ? this.composer.textOf(ref, topic) : '';
    return { ...view, draft, aim: isOpen ? groups.aim(ref, topic) : null, notice };
  }

  selectGroup({ group }: Args<'selectGroup'>): null {
    this.select(group);
    return null;
  }

  forwardFile(args: Args<'forwardFile'>): Promise<Answer<'forwardFile'>> {
    return forwardFile(this.#options.manager, args);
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
    const { groups, manager } = this.#options;
    const ref = groups.newRef();
    const joined = await this.#enter(toJoin(wished, through), ref);
    if (joined.ok) this.#endJoins(groupOf(invite));
    const isJoining = manager.get(ref)?.phase.kind === 'joining';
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
    const group = this.#options.manager.get(ref);
    if (group?.phase.kind !== 'joining') return null;
    this.composer.discardEarly(group);
    if (this.#selected === ref) this.showForm(group.opener.wished ?? {});
    await this.#options.manager.drop(group);
    return null;
  }

  /** Offers to join a group anew, as somebody new. */
  joinAgain({ group }: Args<'joinAgain'>): null {
    const link = this.#options.manager.get(group)?.commands?.rejoinLink() ?? null;
    if (link !== null) this.showForm({ invite: link });
    return null;
  }

  async leaveGroup({ group: ref }: Args<'leaveGroup'>): Promise<null> {
    const group = this.#options.manager.get(ref);
    if (group !== null) await this.#options.manager.leaveForGood(group);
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
    const known = this.#options.manager.knownBy(link)?.ref ?? null;
    return ok({ group: hexOf(group), name, by, seeds, known });
  }

  async showNearby({ group, isOn }: Args<'showNearby'>): Promise<null> {
    const { manager, neighbours } = this.#options;
    const name = manager.get(group)?.card().name;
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
    const { groups, manager } = this.#options;
    const group = ref === null ? null : manager.get(ref);
    if ((ref !== null && group === null) || manager.hasEnded) return;
    if (group !== null && group.opener.refusal !== null) {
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
    this.#emitAppView();
  }

  /** Shows a group, and in it this message. */
  async showMessage(ref: GroupRef, message: MessageId): Promise<void> {
    this.select(ref);
    // It may belong to another topic than the one that was on screen.
    await this.#options.manager.get(ref)?.readState.showTopic({ topic: null });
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
    const { groups, manager } = this.#options;
    if (event.kind === 'phase-changed') this.composer.flushEarly(ref);
    if (mayBringDeletion(event)) void dropDeletedEdits(groups, manager.get(ref));
    if (event.kind === 'error-reported' && !this.#isSeen(ref, event.payload)) {
      this.#notices.set(ref, event.payload);
      return;
    }
    // A wrong clock concerns all groups, so the one on screen says it.
    const group = event.kind === 'error-reported' ? this.#selected : ref;
    if (group === null || group !== this.#selected) return;
    this.#events.push({ ...event, group });
    if (event.kind === 'phase-changed') this.#events.flush();
    if (ENTRY_EVENTS.has(event.kind)) this.#poller.pollSoon();
  }

  #isSeen(ref: GroupRef, { code }: NodeError): boolean {
    const isOpen = this.#options.manager.get(ref)?.phase.kind === 'open';
    return isOpen && (this.#selected === ref || (code === 'CLOCK' && this.#selected !== null));
  }

  /** The cards may have changed. */
  renew(): void {
    this.#cardsTimer ??= setTimeout(() => this.#emitAppView(), cardsMs);
  }

  /** A new group could not be opened; it says why. */
  refuse(group: OpenGroup): void {
    if (this.#selected === group.ref) this.#backToForm(group);
  }

  /** A group is no longer in the list. */
  forget(ref: GroupRef): void {
    if (this.#selected === ref) this.select(this.#options.manager.list()[0]?.ref ?? null);
    this.#emitAppView();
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
    const entered = await this.#options.manager.enter(ref, opening, isAnyPort);
    if (!entered.ok) return entered;
    // A group that answers at once is open before it is in the list.
    this.composer.flushEarly(ref);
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
    const group = this.#options.manager.knownBy(invite);
    if (group === null) return false;
    this.select(group.ref);
    if (!group.hasCompany) await group.opener.reopen({ seeds: seedsOf(invite) });
    return true;
  }

  /** This user has a newer invite to the group. With both they would become two members. */
  #endJoins(id: string | null): void {
    const { manager } = this.#options;
    for (const { ref } of this.#joinsTo(id)) {
      const group = manager.get(ref);
      if (group !== null) void manager.drop(group);
    }
  }

  /** The joins that wait with an invite to the group with this id. */
  #joinsTo(id: string | null): readonly JoinRecord[] {
    if (id === null) return [];
    return this.#options.groups.joins().filter(({ invite }) => groupOf(invite ?? '') === id);
  }

  /** Nothing came of a join: the form shows the reason at its field. */
  #backToForm(group: OpenGroup): void {
    const { refusal } = group.opener;
    if (refusal !== null) this.showForm(refusal.wished, refusal.error);
    void this.#options.manager.drop(group);
  }

  /** Renews what the first card proposes. A port that was proposed here is replaced silently if it is taken later. */
  async propose(): Promise<NewIdentity> {
    const { accountName, groups } = this.#options;
    const proposed = await proposeIdentity(groups.groups(), this.#prefill, accountName);
    this.#start = { ...this.#start, proposed };
    this.renew();
    return proposed;
  }

  /** Polls the selected group's status while the window is visible. */
  #watch(): void {
    if (this.#isVisible && this.#selected !== null) this.#poller.start();
    else this.#poller.stop();
  }

  #renewStatus(): void {
    const { manager } = this.#options;
    if (manager.hasEnded) this.#poller.stop();
    else if (this.#selected !== null) manager.get(this.#selected)?.renewStatus();
  }

  #emitAppView(): void {
    if (this.#cardsTimer !== null) clearTimeout(this.#cardsTimer);
    this.#cardsTimer = null;
    if (this.#options.manager.hasEnded) return;
    const payload = this.view();
    const text = JSON.stringify(payload);
    if (text === this.#lastSent) return;
    this.#lastSent = text;
    this.#events.push({ kind: 'app-changed', payload });
    this.#events.flush();
  }
}
