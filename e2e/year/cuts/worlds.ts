/** The settled clubs in which taps are made, and the visits of their people. */
import { must } from '../../../shared/util/assert.ts';
import { advance } from '../../host/clock.ts';
import { replaceFolder } from '../../host/folders.ts';
import { act } from '../actions.ts';
import { App } from '../app.ts';
import type { Club, Device } from '../club.ts';
import type { DeviceName } from '../events.ts';
import { SERVER_ORIGIN } from '../services.ts';
import { factsAt } from './facts.ts';
import type { World } from './tap.ts';
import { Visit } from './visit.ts';

const ROUNDS = 3;
const HIDDEN_MS = 500;
const BETWEEN_VISITS_MS = 20 * 60_000;

export class Scene {
  readonly club: Club;
  readonly #world: World;

  constructor(club: Club, world: World) {
    this.club = club;
    this.#world = world;
  }

  get devices(): readonly Device[] {
    return [...this.club.devices.values()];
  }

  /** A person's first device, or the device of this name. Creates it at the first mention. */
  device(name: string): Device {
    if (name.includes('.')) return this.club.device(name as DeviceName);
    const isLaptop = this.#world === 'laptops' && ['Ada', 'Ben'].includes(name);
    return this.club.device(`${name}.${isLaptop ? 'laptop' : 'phone'}`);
  }

  /** A laptop is always open together with the other laptops, since two voters make nothing final by mail. */
  laptopsBeside(one: Device): readonly Device[] {
    return this.devices.filter(
      (other) => other !== one && [one, other].every(({ kind }) => kind === 'laptop'),
    );
  }

  /** The person copies her data folder to another machine. */
  copy(from: string, to: string): void {
    replaceFolder(this.device(to).folder, this.device(from).folder);
  }

  /** The club's server is lost, and a new one has its name. */
  replaceServer(): Promise<void> {
    // Read by `isServedGroup`.
    Object.assign(globalThis, { location: new URL(SERVER_ORIGIN) });
    return must(this.club.server, 'the club has a server').startAfresh();
  }

  async found(): Promise<void> {
    const { club } = this;
    if (this.#world === 'server') await club.startServer();
    const admin = this.device('Ada');
    await act(club, { kind: 'found', on: admin.name });
    if (club.server !== null)
      await this.visit(admin.name, async (visit) =>
        visit.ask('renameGroup', { group: await visit.selected(), name: 'Club' }),
      );
    await act(club, { kind: 'invite', on: admin.name });
    for (const name of ['Ben', 'Cleo']) {
      const { kind, name: on } = this.device(name);
      await act(club, { kind: 'join', on, ...(kind === 'laptop' && { meets: admin.name }) });
    }
    for (const { name: on } of this.devices) await act(club, { kind: 'visit', on });
    await this.settle();
    for (const { name, owner } of this.devices) must(owner.key, `${name} has joined`);
  }

  async settle(): Promise<void> {
    for (let round = 0; round < ROUNDS; round++)
      for (const { name } of this.devices) await this.visit(name);
  }

  /** Resolves with what the person sees in the end. Without an action, she accepts all invitations. */
  async visit(
    name: string,
    action: (visit: Visit) => Promise<unknown> = (visit) => visit.acceptInvitations(),
    beside = this.laptopsBeside(this.device(name)),
  ): Promise<readonly string[]> {
    const device = this.device(name);
    const others = new Map(beside.map((other) => [other.name, new App(other)]));
    const visit = new Visit(this.club, new App(device), others);
    try {
      await visit.look();
      await action(visit);
      await visit.look();
      const facts = await factsAt(visit.app);
      visit.app.hide();
      await advance(HIDDEN_MS);
      return facts.map((fact) => `${device.name} ${fact}`);
    } finally {
      for (const app of [visit.app, ...others.values()]) await app.close();
      await this.club.pass(BETWEEN_VISITS_MS);
    }
  }
}
