/** The calls of all groups. This device is in at most one, whose media layer follows {@link CallService.watchCall}. */
import { t } from '../../../shared/i18n/texts.ts';
import type {
  CallProblem,
  CallReport,
  CallSession,
  CallsView,
  ScreenSource,
} from '../../../shared/ipc/calls.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { Args, CALL_REQUESTS, Handlers } from '../../../shared/ipc/requests.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { Notifier } from '../../groups/notifier.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { Note } from '../../peer/note.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { type Attempt, DONE, WAITING } from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { GroupCall } from './group-call.ts';

/** The interval of the machines' ticks. Notifications wait for one, so a call whose end arrives right behind its start causes none. */
const TICK_MS = 500;

/** Where the app runs the media layer. A page needs none: it runs the media layer itself. */
export interface CallWindow {
  /** False unless the user has asked for it. `onGone` reports that the user has closed it, or that it has crashed. */
  readonly open: (onGone: (hasCrashed: boolean) => void) => Promise<boolean>;
  readonly focus: () => void;
  readonly close: () => void;
  readonly listScreens: () => Promise<readonly ScreenSource[] | null>;
  readonly pickScreen: (id: string) => Promise<void>;
  /** See `CallSession.asksAsTerminal`. */
  readonly asksAsTerminal: boolean;
}

export interface CallServiceDeps extends Pick<
  ServiceDeps,
  'jobs' | 'logger' | 'manager' | 'settingsStore'
> {
  readonly notifier: Pick<Notifier, 'hideNotice' | 'showNotice'>;
  readonly callWindow?: CallWindow;
}

export class CallService implements Handlers<typeof CALL_REQUESTS> {
  readonly #deps: CallServiceDeps;
  readonly #calls = new Map<GroupRef, GroupCall>();
  readonly #ticker = new Alarm(() => this.#tick());
  /** Set from the tap on. The machine joins once the microphone is open. */
  #own: {
    readonly call: GroupCall;
    readonly mustExist: boolean;
    readonly isConfined: boolean;
  } | null = null;
  /** `during` is the group's call at that time. */
  #problem: {
    readonly call: GroupCall;
    readonly kind: CallProblem;
    readonly during: number | null;
  } | null = null;
  #session: CallSession | null = null;
  #version = 0;
  readonly #watchers: (() => void)[] = [];
  /** For each group, the last call that was notified, and whether that notification still shows. */
  readonly #notified = new Map<GroupRef, { readonly call: number | null; isShown: boolean }>();
  #lastView = 'null';
  #isClosed = false;

  constructor(deps: CallServiceDeps) {
    this.#deps = deps;
  }

  /** Null if there is nothing to show. */
  get view(): CallsView | null {
    const now = wallNow();
    const others = [...this.#calls.values()].filter((call) => call !== this.#own?.call);
    const rings = others
      .filter(({ machine, session }) => isDirect(session) && machine.callerAt(now) !== null)
      .map(({ session }) => ({ group: session.ref, isSilent: this.#isMuted(session) }));
    const ongoing = others
      .filter(({ listed, session }) => !isDirect(session) && listed.length > 0)
      .map(({ listed, session }) => ({
        group: session.ref,
        names: [...new Set(listed.map((device) => nameOf(session, device)))],
      }));
    const own = this.#own?.call.session.ref ?? null;
    const problem = this.#problem && {
      group: this.#problem.call.session.ref,
      kind: this.#problem.kind,
    };
    const asksAsTerminal = this.#deps.callWindow?.asksAsTerminal === true;
    const isEmpty = own === null && problem === null && rings.length + ongoing.length === 0;
    return isEmpty
      ? null
      : { own, rings, ongoing, problem, ...(asksAsTerminal && { asksAsTerminal }) };
  }

  async startCall({ group, mustExist }: Args<'startCall'>): Promise<null> {
    const { callWindow } = this.#deps;
    const call = this.#callIn(group);
    if (call === null) return null;
    if (call === this.#own?.call) {
      callWindow?.focus();
      return null;
    }
    call.machine.tick(wallNow());
    const kind = this.#own === null ? call.machine.obstacleAt(wallNow(), mustExist) : 'other-call';
    this.#setProblem(call, kind);
    const own =
      kind === null
        ? (this.#own = { call, mustExist, isConfined: isConfined(call.session) })
        : null;
    call.machine.setAnswering(own !== null, wallNow());
    this.#settle();
    const end = (hasCrashed: boolean): void => {
      if (own === this.#own) this.#leave(hasCrashed ? 'crashed' : null);
    };
    if (own !== null && (await callWindow?.open(end)) === false) end(false);
    return null;
  }

  holdRing({ group, isOn }: Args<'holdRing'>): null {
    const call = this.#calls.get(group);
    if (call !== this.#own?.call) call?.machine.setAnswering(isOn, wallNow());
    this.#settle();
    return null;
  }

  declineCall({ group }: Args<'declineCall'>): null {
    this.#calls.get(group)?.machine.decline(wallNow());
    this.#settle();
    return null;
  }

  leaveCall(): null {
    this.#leave(null);
    return null;
  }

  dismissCallProblem(): null {
    this.#problem = null;
    this.#settle();
    return null;
  }

  async watchCall({ after }: Args<'watchCall'>): Promise<CallSession | null> {
    if (this.#session?.version === after)
      await new Promise<void>((resolve) => void this.#watchers.push(resolve));
    return this.#session;
  }

  reportCall({ report }: Args<'reportCall'>): null {
    if (this.#own === null) return null;
    const { call, mustExist } = this.#own;
    if (report.kind === 'ready') call.join(mustExist);
    else if (report.kind === 'failed') this.#leave(report.failure);
    else if (report.kind === 'described')
      call.machine.handleDescription(report.link, report.sdp, wallNow());
    else if (report.kind === 'chosen') this.#rememberDevice(report);
    else call.machine.handleLinkState(report.link, report.kind, wallNow());
    if (report.kind === 'error') this.#deps.logger.warn('call-link-failed', { why: report.why });
    this.#settle();
    return null;
  }

  async listScreens(): Promise<readonly ScreenSource[] | null> {
    return (await this.#deps.callWindow?.listScreens()) ?? null;
  }

  async pickScreen({ id }: Args<'pickScreen'>): Promise<null> {
    await this.#deps.callWindow?.pickScreen(id);
    return null;
  }

  handleNote(ref: GroupRef, note: Note): void {
    const call = this.#callIn(ref);
    call?.handleNote(note);
    this.#settle();
  }

  async work(job: JobOf<'call'>): Promise<Attempt> {
    if (this.#deps.manager.get(job.ref)?.hasMembershipEnded !== false) return DONE;
    return (await this.#callIn(job.ref)?.cleanUp(job)) ?? WAITING;
  }

  /** A member may have been removed or blocked, or the user may have chosen to stay out. */
  onStateChanged(): void {
    if (this.#own?.isConfined === false && isConfined(this.#own.call.session))
      this.#leave('confined');
    for (const [ref, call] of this.#calls)
      if (!call.machine.isIdle || call === this.#own?.call || call === this.#problem?.call)
        call.updatePermitted(this.#deps.manager.get(ref) === call.session);
    this.#settle();
  }

  async close(): Promise<void> {
    this.#leave(null);
    this.#isClosed = true;
    this.#ticker.clear();
    await Promise.all([...this.#calls.values()].map((call) => call.whenWritten()));
  }

  #callIn(ref: GroupRef): GroupCall | null {
    const session = this.#deps.manager.get(ref);
    const status = session?.lastStatus ?? null;
    if (session === null || status === null || this.#isClosed) return null;
    const known = this.#calls.get(ref);
    const call = known?.belongsTo(session, status)
      ? known
      : new GroupCall(session, status, this.#deps.jobs);
    if (call !== known && known === this.#own?.call) this.#leave('not-member');
    this.#calls.set(ref, call);
    call.updatePermitted(true);
    return call;
  }

  #leave(kind: CallProblem | null): void {
    const call = this.#own?.call;
    if (call === undefined) return;
    call.machine.setAnswering(false, wallNow());
    call.machine.leave(wallNow());
    this.#onEnded(call, kind);
    this.#settle();
  }

  #onEnded(call: GroupCall, kind: CallProblem | null): void {
    if (call !== this.#own?.call) return;
    this.#own = null;
    this.#setProblem(call, kind);
    this.#deps.callWindow?.close();
  }

  #setProblem(call: GroupCall, kind: CallProblem | null): void {
    this.#problem = kind && { call, kind, during: call.machine.call };
  }

  /** Whether the group has another call by now, or the obstacle that the problem names is gone. */
  #isProblemOutdated(): boolean {
    if (this.#problem === null) return false;
    const { call, during, kind } = this.#problem;
    const { machine } = this.#calls.get(call.session.ref) ?? call;
    if (kind === 'full' || kind === 'not-member' || kind === 'over')
      return machine.obstacleAt(wallNow(), true) !== kind;
    return machine.call !== null && machine.call !== during;
  }

  #rememberDevice({ device }: Extract<CallReport, { kind: 'chosen' }>): void {
    const { manager, settingsStore } = this.#deps;
    const settings = settingsStore.settings();
    const others = settings.callDevices?.filter(({ kind }) => kind !== device.kind) ?? [];
    const callDevices = device.deviceId === '' ? others : [...others, device];
    settingsStore.saveSettings({ ...settings, callDevices });
    manager.notifyChanged();
  }

  #tick(): void {
    for (const call of this.#calls.values()) {
      call.machine.tick(wallNow());
      if (!call.machine.isIdle) call.followLines();
      this.#notify(call);
    }
    this.#settle();
  }

  /** Executes the machines' effects, and tells the media layer and the windows what has changed. */
  #settle(): void {
    if (this.#isClosed) return;
    for (const call of this.#calls.values()) {
      const effects = call.machine.takeEffects();
      for (const effect of effects) call.execute(effect);
      const ended = effects.find((effect) => effect.kind === 'ended');
      if (ended !== undefined) this.#onEnded(call, ended.ending);
      call.updateJob(ended !== undefined);
      if (!call.machine.isIdle || this.#notified.get(call.session.ref)?.isShown === true)
        this.#ticker.within(TICK_MS);
    }
    if (this.#isProblemOutdated()) this.#problem = null;
    const session = this.#own && {
      ...sessionOf(this.#own.call),
      version: this.#version,
      isJoining: this.#own.mustExist,
      devices: this.#deps.settingsStore.settings().callDevices ?? [],
      asksAsTerminal: this.#deps.callWindow?.asksAsTerminal === true,
    };
    if (JSON.stringify(session) !== JSON.stringify(this.#session)) {
      this.#session = session && { ...session, version: ++this.#version };
      for (const wake of this.#watchers.splice(0)) wake();
    }
    const view = JSON.stringify(this.view);
    if (view === this.#lastView) return;
    this.#lastView = view;
    this.#deps.manager.notifyChanged();
  }

  /** Each call notifies once. A ring that the user has missed says so afterwards. */
  #notify({ machine, session }: GroupCall): void {
    const { notifier, settingsStore } = this.#deps;
    const { ref } = session;
    const [caller, notified] = [machine.callerAt(wallNow()), this.#notified.get(ref)];
    const title = sanitizeLine(session.card().name);
    if (caller !== null && notified?.call !== machine.call) {
      if (isDirect(session)) this.#problem = null;
      const isShown = !this.#isMuted(session);
      this.#notified.set(ref, { call: machine.call, isShown });
      const { notificationPreviews } = settingsStore.settings();
      const name = notificationPreviews ? nameOf(session, caller) : t.common.somebody;
      const body = isDirect(session) ? t.calls.incoming : t.calls.started(sanitizeLine(name));
      if (isShown) notifier.showNotice(ref, 'call', title, body);
    } else if (caller === null && notified?.isShown === true) {
      notified.isShown = false;
      if (isDirect(session) && !machine.isSettled(notified.call))
        notifier.showNotice(ref, 'call', title, t.calls.missed);
      else notifier.hideNotice(ref, 'call');
    }
  }

  #isMuted({ settings }: GroupSession): boolean {
    const level = settings && notificationLevelAt(settings, wallNow());
    return (level ?? this.#deps.settingsStore.settings().notifications) === 'off';
  }
}

function isDirect({ directChat }: GroupSession): boolean {
  return directChat.isDirect;
}

/** A call that began before this held may use servers and public addresses. */
function isConfined({ lastStatus }: GroupSession): boolean {
  return lastStatus?.staysOut === true || lastStatus?.reach?.isAnywhere === false;
}

function nameOf({ lastStatus }: GroupSession, device: PeerKey): string {
  return windowNamesOf(lastStatus?.members ?? []).get(device) ?? t.common.somebody;
}

function sessionOf({
  machine,
  session,
}: GroupCall): Pick<CallSession, 'group' | 'isCalling' | 'partners' | 'title'> {
  const members = session.lastStatus?.members ?? [];
  return {
    group: session.ref,
    title: session.card().name,
    isCalling: machine.isCalling,
    partners: machine.partnersAt(wallNow()).map((partner) => ({
      ...partner,
      name: nameOf(session, partner.device),
      colour: members.find(({ key }) => key === partner.device)?.colour ?? 0,
    })),
  };
}
