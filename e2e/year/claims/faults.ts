/** Runs a plan's faults and a few drawn ones on laptops whose windows stay open. Everybody writes at once, and again after a while. */
import type { MessageId } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { assertNever, must } from '../../../shared/util/assert.ts';
import type { Random } from '../../../shared/util/random.ts';
import { accepted, groupOf } from '../actions.ts';
import type { Club, Device } from '../club.ts';
import { applyToFolder } from '../faults.ts';
import { App } from '../app.ts';
import { advance, drive } from '../../host/clock.ts';
import { crash } from '../../host/folders.ts';
import { moveTo, newHome, OFFICE } from '../../host/networks.ts';
import { setOutages } from '../../host/outages.ts';
import { statusLineOf, textsOf } from '../screen.ts';
import { type Outcome, runClub } from '../year.ts';
import { ClaimChecker, describePanel } from './checker.ts';
import { MUTANTS } from './mutants.ts';
import { openWindow } from './open-window.ts';
import { type Fault, type MutantName, type Plan, RETURN, type Target } from './plans.ts';
import { READINGS } from './readings.ts';

/** After a fault or a return, a status panel may be wrong for this long. */
const DETECTION_MS = 6_000;
/** The same where members look each other up in the DHT. */
const DHT_DETECTION_MS = 15_000;
/** The time for a text to travel by mail, and for its number to come back. */
const MAIL_MS = 20_000;
/** The time for a text to become final, and to get its tick. */
const ANSWER_MS = 1_000;
const DRAWN_ROUNDS = 2;
const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve'];

interface FaultRun {
  readonly seed: number;
  readonly isLogged: boolean;
  readonly plan: Plan;
  readonly mutant: MutantName | null;
}

export function runFaults({ mutant, plan, ...options }: FaultRun): Promise<Outcome> {
  return runClub(options, async (club, random, track) => {
    const checker = new ClaimChecker(club, plan, mutant === null ? READINGS : MUTANTS[mutant]());
    const group = new OpenGroup(club, plan, checker);
    await group.form();
    // A round is two faults that overlap. A mutant must be found without any.
    const drawn = Array.from({ length: mutant === null ? DRAWN_ROUNDS : 0 }, () => [
      drawFault(random, plan),
      drawFault(random, plan),
      RETURN,
    ]);
    for (const fault of [...plan.faults, ...drawn.flat()]) {
      track(fault);
      // A fault may fall anywhere between two heartbeats.
      await advance(random.below(1_000));
      await group.apply(fault);
      await group.writeEverywhere();
      await advance(plan.works === 'anywhere' ? DHT_DETECTION_MS : DETECTION_MS);
      await group.probe();
      await group.read(random.pick(club.active));
    }
    await group.close();
  });
}

function drawFault(random: Random, { size, works }: Plan): Fault {
  const moves = works === undefined ? [] : (['go-home', 'go-to-hotel', 'go-offline'] as const);
  const kinds = ['unplug', 'split', 'pause', 'quit', 'crash', 'lose-writes'] as const;
  const one = (): number => random.between(1, size);
  const who = random.pick<Target>(['leader', 'followers', [one()], [...new Set([one(), one()])]]);
  return { kind: random.pick([...kinds, ...moves, ...moves]), who };
}

class OpenGroup {
  readonly #club: Club;
  readonly #plan: Plan;
  readonly #checker: ClaimChecker;
  readonly #devices: readonly Device[];
  readonly #closeWindow = new Map<Device, () => void>();
  readonly #sides = new Map<string, number>();
  readonly #stalled = new Set<Device>();
  #lastSide = 0;
  #lastText = 0;

  constructor(club: Club, plan: Plan, checker: ClaimChecker) {
    this.#club = club;
    this.#plan = plan;
    this.#checker = checker;
    this.#devices = NAMES.slice(0, plan.size).map((name) => club.device(`${name}.laptop`));
  }

  async form(): Promise<void> {
    const { hasMailbox, hasTypedIds, works } = this.#plan;
    this.#goToOffice();
    let inviteLink: string | null = null;
    for (const [at, device] of this.#devices.entries()) {
      const app = this.#open(device);
      const { proposed } = (await app.ask('getApp', {})).start;
      const profile = { ...proposed, name: device.owner.name, id: hasTypedIds ? at + 1 : null };
      if (inviteLink === null) accepted(await app.ask('startGroup', { ...profile, groupName: '' }));
      else accepted(await app.ask('joinGroup', { ...profile, inviteLink, seed: '', code: '' }));
      await advance(DETECTION_MS);
      const group = groupOf(device);
      device.owner.key = personKeyOf(must(device.screen?.status, 'the group is open'));
      if (inviteLink !== null) continue;
      if (hasMailbox) accepted(await app.ask('chooseRelays', { group, customUrls: null }));
      inviteLink = accepted(await app.ask('makeInvite', { group, until: 0, uses: 9 })).link;
    }
    if (works === 'anywhere') await this.#sayYes();
    if (this.#plan.faults.some(({ kind }) => kind === 'restore')) await this.#backUp();
    await this.probe();
  }

  async #sayYes(): Promise<void> {
    const admin = must(this.#devices[0], 'the group has a founder');
    const app = must(admin.app, 'the app is open');
    accepted(await app.ask('setReach', { group: groupOf(admin), isAnywhere: true }));
    await advance(DETECTION_MS);
    for (const device of this.#devices.filter(({ screen }) => screen?.status?.awaitsConsent))
      await must(device.app, 'the app is open').ask('allowPublicServers', {
        group: groupOf(device),
      });
    await advance(DETECTION_MS);
  }

  #goToOffice(): void {
    if (this.#plan.works !== undefined) for (const { host } of this.#devices) moveTo(host, OFFICE);
  }

  async #backUp(): Promise<void> {
    for (const device of this.#devices) {
      await this.#stop(device, 'crash');
      await applyToFolder(this.#club, device, 'back-up');
      this.#open(device);
      await advance(DETECTION_MS);
    }
  }

  async apply(fault: Fault): Promise<void> {
    if (fault.kind === 'return') return this.#return();
    const { kind, who } = fault;
    const devices = this.#running.filter((device) => this.#isTarget(device, who));
    switch (kind) {
      case 'split':
        return this.#cutOff(devices);
      case 'unplug':
      case 'pause':
        for (const device of devices) {
          if (kind === 'pause') this.#stalled.add(device);
          this.#cutOff([device]);
        }
        return;
      case 'go-home':
      case 'go-to-hotel':
        for (const { host } of devices)
          moveTo(host, newHome(kind === 'go-home' ? {} : { blocksUdp: true }));
        return;
      case 'go-offline':
        for (const { host } of devices) moveTo(host, 'offline');
        return;
      case 'lose-writes':
        return this.#loseWrites(devices);
      case 'quit':
      case 'crash':
        for (const device of devices) await this.#stop(device, kind);
        return;
      case 'restore':
        for (const device of devices) await this.#restore(device);
        return;
      default:
        return assertNever(kind, 'fault');
    }
  }

  #isTarget(device: Device, who: Target): boolean {
    if (typeof who !== 'string') return who.includes(this.#devices.indexOf(device) + 1);
    return (device.app?.peerStatus?.role === 'leader') === (who === 'leader');
  }

  /** The devices at which a person can write. */
  get #running(): readonly Device[] {
    return this.#devices.filter((device) => device.screen !== null && !this.#stalled.has(device));
  }

  #cutOff(devices: readonly Device[]): void {
    this.#lastSide++;
    for (const { host } of devices) this.#sides.set(host, this.#lastSide);
    this.#applyOutages();
  }

  #applyOutages(): void {
    const folders = [...this.#stalled].map(({ folder }) => folder);
    setOutages(new Map(this.#sides), folders);
  }

  #return(): void {
    this.#goToOffice();
    this.#sides.clear();
    this.#stalled.clear();
    this.#applyOutages();
    for (const device of this.#devices) if (device.app === null) this.#open(device);
  }

  async #loseWrites(devices: readonly Device[]): Promise<void> {
    for (const device of devices) this.#stalled.add(device);
    this.#applyOutages();
    await this.writeEverywhere();
    // Long enough for a heartbeat to report the texts as final, and for the window to poll that.
    await advance(2_500);
    for (const device of devices) await this.#stop(device, 'crash');
  }

  async #restore(device: Device): Promise<void> {
    await this.#stop(device, 'crash');
    this.#checker.searchDisk(device);
    await applyToFolder(this.#club, device, 'restore-backup');
    this.#open(device);
  }

  #open(device: Device): App {
    const app = new App(device);
    const close = openWindow(app, (screen) => {
      device.screen = screen.phase.kind === 'open' ? screen : null;
      this.#checker.checkWindow(device, screen);
    });
    this.#closeWindow.set(device, close);
    return (device.app = app);
  }

  async #stop(device: Device, how: 'crash' | 'quit'): Promise<void> {
    const app = must(device.app, 'the app is open');
    this.#closeWindow.get(device)?.();
    [device.app, device.screen] = [null, null];
    if (how === 'quit') return app.close();
    await crash(device.folder, () => {
      this.#stalled.delete(device);
      this.#applyOutages();
      return app.kill();
    });
  }

  /** Resolves once each text is on its author's disk. */
  writeEverywhere(): Promise<readonly (readonly [Device, MessageId])[]> {
    const sent = this.#running.map(async (device) => {
      const text = `text ${++this.#lastText} from ${device.owner.name}`;
      this.#checker.trackText(text, device);
      const app = must(device.app, 'the app is open');
      const answer = await app.request('sendText', { group: groupOf(device), text, replyTo: null });
      return [device, accepted(answer)] as const;
    });
    return drive(Promise.all(sent));
  }

  /** Puts each status panel to the test with a text. */
  async probe(): Promise<void> {
    const checker = this.#checker;
    const running = this.#running;
    const panels = new Map(running.map((device) => [device, checker.panelOf(device)]));
    for (const [device, panel] of panels) {
      this.#club.log(`  ${device.name}: ${describePanel(panel)} · ${statusLineOf(device.screen)}`);
      checker.checkPanel(device, panel);
    }
    const statuses = running.map(
      (device) => [device, must(device.screen?.status, 'it is open')] as const,
    );
    const written = await this.writeEverywhere();
    await advance(ANSWER_MS);
    for (const [device, message] of written) {
      const panel = must(panels.get(device), 'the window has a status');
      checker.checkFinality(device, panel, message);
      const hasCompany = running.some(
        (other) => other !== device && checker.canConnect(device, other),
      );
      if (hasCompany) checker.checkTickIsShown(device, message);
    }
    if (this.#plan.works !== 'anywhere') return;
    await advance(MAIL_MS);
    const texts = written.map(([, message]) => message);
    for (const [device, before] of statuses) checker.checkMail(device, before, texts);
  }

  async read(device: Device): Promise<void> {
    if (device.app === null || !this.#running.includes(device)) return;
    const group = groupOf(device);
    const screen = await device.app.show(group);
    for (const { content } of textsOf(screen)) device.seen.add(content.text);
    await device.app.ask('markRead', { group, seq: screen.conversation.seq });
  }

  async close(): Promise<void> {
    for (const device of this.#devices) await this.#stop(device, 'quit');
  }
}
