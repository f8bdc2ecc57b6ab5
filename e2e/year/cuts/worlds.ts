/** The settled clubs in which taps are made, and the visits of their people. */
import { must } from '../../../shared/util/assert.ts';
import { advance } from '../../host/clock.ts';
import { act } from '../actions.ts';
import { App } from '../app.ts';
import type { Club, Device } from '../club.ts';
import type { DeviceName } from '../events.ts';
import { factsAt } from './facts.ts';
import type { World } from './tap.ts';
import { Visit } from './visit.ts';

export const ROUNDS = 3;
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

  /** The devices that are open while this one is tapped. */
  beside(actor: Device): readonly Device[] {
    return this.devices.filter((device) => device.kind === 'laptop' && device !== actor);
  }

  async found(): Promise<void> {
    const { club } = this;
    if (this.#world === 'server') await club.startServer();
    const admin = this.device('Ada');
    await act(club, { kind: 'found', on: admin.name });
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

  /**
   * Resolves with what the person sees in the end. Without an action, she accepts all invitations. The other laptops are open meanwhile,
   * if this is one, since two voters make nothing final by mail; but never the device `lost`.
   */
  async visit(
    name: string,
    action: (visit: Visit) => Promise<unknown> = (visit) => visit.acceptInvitations(),
    lost?: Device,
  ): Promise<readonly string[]> {
    const device = this.device(name);
    const beside = device.kind === 'laptop' ? this.beside(device) : [];
    const others = beside.filter((other) => other !== lost).map((other) => new App(other));
    const visit = new Visit(this.club, new App(device));
    try {
      await visit.look();
      await action(visit);
      await visit.look();
      const facts = await factsAt(visit.app);
      visit.app.hide();
      await advance(HIDDEN_MS);
      return facts.map((fact) => `${device.name} ${fact}`);
    } finally {
      for (const app of [visit.app, ...others]) await app.close();
      await this.club.pass(BETWEEN_VISITS_MS);
    }
  }
}
