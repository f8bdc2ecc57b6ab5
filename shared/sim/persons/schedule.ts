/**
 * One seeded run of the simulation of persons with several devices. Honest and dishonest devices link, retire, remove, pick and
 * edit on the two sides of a network partition, and three observers derive the group's state from the records that reach them.
 * In the last steps people also lose their devices, and come back as heirs.
 * Consensus is assumed here, since the core's simulator covers it: one side appends its records to the log, in any order that
 * preserves each author's order.
 */
import { type DeviceInviteKind, firstDeviceOf, type MessageId, type PeerKey } from '../../model.ts';
import { idOf, keyOf } from '../../protocol/testing/entries.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import type { Invite } from '../../record/membership.ts';
import { Random } from '../../util/random.ts';
import { checkFinalRoster, checkRoster, checkSettled } from './checkers.ts';
import { bodyOf, type Forgery, type Intent, inviteBy } from './intents.ts';
import { Model } from './model.ts';
import { Observer } from './observer.ts';

const STEPS = 102;
/** From this step on, people come back. By then the group has some members. */
const FIRST_RETURN_STEP = 90;
const OBSERVERS = 3;
const KEYS = Array.from({ length: 13 }, (_, i) => keyOf(i + 1));
/** The other keys are kept for the people who come back. */
const EARLY_KEYS_MAX = 9;
const FOUNDER = keyOf(1);
const INVITE_KEYS = Array.from({ length: STEPS }, (_, i) => keyOf(100 + i));
const ENTRY = {
  kind: 'message',
  epoch: { number: 1, leader: 1 },
  hash: new Uint8Array(0),
} as const;
const INVITE_KINDS: readonly (DeviceInviteKind | null)[] = [null, null, 'link', 'link', 'recovery'];

/** The other kinds are written only when somebody comes back. */
type LoneKind = Exclude<Intent['kind'], 'claim' | 'confirm'>;

/** The kinds of action, each repeated according to its weight, so that a uniform pick is a weighted one. */
const KINDS = Object.entries({
  invite: 5,
  admit: 9,
  revoke: 1,
  remove: 1,
  retire: 3,
  appoint: 1,
  depart: 1,
  name: 1,
  text: 2,
  list: 1,
  edit: 3,
  delete: 1,
  react: 2,
  pick: 6,
} satisfies Record<LoneKind, number>).flatMap(([kind, weight]) =>
  Array.from({ length: weight }, () => kind as LoneKind),
);

export interface PersonsOutcome {
  /** The broken property; null if all have held. */
  readonly failure: string | null;
  /** Coverage counters, taken from the final log. */
  readonly linked: number;
  readonly retired: number;
  readonly removed: number;
  readonly heirs: number;
  readonly inheritedSeats: number;
  readonly records: number;
}

interface Written {
  readonly message: Message;
  readonly intent: Intent;
  /** Its author was on the side without a quorum. */
  readonly wasCutOff: boolean;
}

class Schedule {
  readonly model = new Model(FOUNDER);
  readonly log: Entry[] = [];
  readonly #random: Random;
  readonly #observers = Array.from({ length: OBSERVERS }, () => new Observer(FOUNDER));
  readonly #pending: Written[] = [];
  /** The devices, and the observers by index, in the half without a quorum. */
  #cutOff = new Set<PeerKey | number>();
  /** The possible authors: the founder, and every key named in an admission, even an invalid one. */
  readonly #active = [FOUNDER];
  readonly #invites: Invite[] = [];
  readonly #texts: MessageId[] = [];
  readonly #lists: MessageId[] = [];
  readonly #consents = new Map<PeerKey, readonly PeerKey[]>();
  readonly #lastIds = new Map<PeerKey, MessageId>();
  #written = 0;

  constructor(seed: number) {
    this.#random = new Random(seed);
  }

  run(): void {
    const random = this.#random;
    for (let step = 0; step < STEPS; step++) {
      const draw = random.unit();
      if (draw < 0.25 && step >= FIRST_RETURN_STEP) this.#comeBack();
      else if (draw < 0.55) this.#writeAnything();
      else if (draw < 0.75) this.#commit(random.between(1, 6));
      else if (draw < 0.95) this.#deliver(random.below(OBSERVERS));
      else if (draw < 0.96) this.#observers[random.below(OBSERVERS)] = new Observer(FOUNDER);
      else this.#partition();
    }
    this.#cutOff.clear();
    this.#commit(Infinity);
    for (const observer of this.#observers) {
      observer.commit(this.log, this.log.length);
      observer.project(this.log, Infinity);
      checkRoster(observer, this.#consents);
      checkSettled(observer, this.model, KEYS);
    }
  }

  #partition(): void {
    const all = this.#cutOff.size > 0 ? [] : [...KEYS, ...this.#observers.keys()];
    this.#cutOff = new Set(all.filter(() => this.#random.chance(0.5)));
  }

  #writeAnything(): void {
    const random = this.#random;
    const members = this.#active.filter((key) => this.model.isAuthorised(key));
    const author = random.pick(members.length > 0 && random.chance(0.7) ? members : this.#active);
    const intent = this.#intentOf(author, random.pick(KINDS));
    // Some invites are used without ever being written as a record.
    if (intent === null || (intent.kind === 'invite' && random.chance(0.15))) return;
    this.#write(author, intent);
  }

  #write(author: PeerKey, intent: Intent): MessageId {
    this.#written += 1;
    const id = idOf(this.#written);
    if (intent.kind === 'text') this.#texts.push(id);
    if (intent.kind === 'list') this.#lists.push(id);
    const message = {
      id,
      author,
      after: this.#lastIds.get(author) ?? null,
      sentAt: this.#written,
      body: bodyOf(author, intent),
    };
    this.#pending.push({ message, intent, wasCutOff: this.#cutOff.has(author) });
    this.#lastIds.set(author, id);
    return id;
  }

  /**
   * A device is lost, and its thief goes on picking. One admin or two retire it, and each confirms an heir, who then tries to change the
   * earlier person's text. Any step may be missing, or be about somebody else, and the log may order the authors differently.
   */
  #comeBack(): void {
    const { model } = this;
    const random = this.#random;
    const isAdmin = (key: PeerKey): boolean =>
      model.isAuthorised(key) && model.admins.has(model.personOf(key));
    const admin = random.pick(this.#active.filter(isAdmin));
    if (admin === undefined) return;
    const newcomers = [this.#admitNewcomer(admin), this.#admitNewcomer(admin)];
    const members = this.#active.filter(
      (key) => model.isAuthorised(key) || newcomers.includes(key),
    );
    const lost = random.pick(members.filter((key) => key !== admin));
    if (lost === undefined) return;
    if (random.chance(0.8)) this.#commit(Infinity);
    const mostly = (key: PeerKey): PeerKey => (random.chance(0.85) ? key : random.pick(members));
    const personOf = (key: PeerKey): PeerKey => firstDeviceOf(model.personOf(key));
    const perhaps = (chance: number, author: PeerKey, intent: Intent | null): void => {
      if (intent !== null && random.chance(chance)) this.#write(author, intent);
    };
    const message = this.#write(lost, { kind: 'text', text: 'earlier' });
    const list = this.#write(admin, { kind: 'list', isSingle: random.chance(0.5) });
    const pick = (): Intent => ({
      kind: 'pick',
      message: list,
      option: random.between(1, 2),
      isOn: random.chance(0.85),
    });
    const staying = members.filter((key) => key !== lost);
    const confirmers = random.chance(0.5) ? [admin, random.pick(staying)] : [admin];
    for (const who of confirmers.slice(1))
      perhaps(0.85, admin, { kind: 'appoint', who, isAdmin: true });
    if (random.chance(0.7)) this.#commit(Infinity);
    for (let left = 4; left > 0; left--)
      this.#write(random.pick([lost, random.pick(members)]), pick());
    if (random.chance(0.7)) this.#commit(Infinity);
    perhaps(0.8, admin, { kind: 'retire', who: lost });
    perhaps(0.6, lost, pick());
    for (const confirmer of confirmers) {
      const heir = mostly(random.pick(staying));
      perhaps(0.1, admin, { kind: 'retire', who: heir });
      perhaps(0.9, heir, { kind: 'claim', who: personOf(mostly(lost)) });
      perhaps(0.1, heir, random.pick([{ kind: 'depart' }, { kind: 'claim', who: admin }] as const));
      if (random.chance(0.6)) this.#commit(Infinity);
      perhaps(0.9, mostly(confirmer), { kind: 'confirm', who: personOf(heir) });
      perhaps(0.1, confirmer, this.#intentOf(confirmer, 'text'));
      this.#write(confirmer, { kind: 'remove', who: personOf(lost) });
      if (random.chance(0.5)) this.#commit(Infinity);
      perhaps(0.3, lost, pick());
      perhaps(0.3, heir, { kind: 'edit', message, text: 'by the heir' });
      perhaps(0.3, heir, { kind: 'delete', message });
    }
  }

  #admitNewcomer(by: PeerKey): PeerKey | undefined {
    const who = KEYS[this.#active.length];
    if (who === undefined) return undefined;
    this.#active.push(who);
    const invite = inviteBy(by, INVITE_KEYS[this.#invites.length] as string, null);
    this.#invites.push(invite);
    this.#write(by, { kind: 'admit', invite, who, forgery: null });
    return who;
  }

  #intentOf(author: PeerKey, kind: LoneKind): Intent | null {
    const random = this.#random;
    const who = random.pick(this.#active);
    const text = `text ${this.#written}`;
    const targets = kind === 'pick' ? this.#lists : this.#texts;
    const message = random.pick(targets);
    switch (kind) {
      case 'invite': {
        const invite = inviteBy(
          author,
          INVITE_KEYS[this.#invites.length] as string,
          random.pick(INVITE_KINDS),
        );
        this.#invites.push(invite);
        return { kind, invite };
      }
      case 'admit':
        return this.#invites.length === 0 ? null : this.#admission(random.pick(this.#invites));
      case 'revoke':
        return this.#invites.length === 0 ? null : { kind, invite: random.pick(this.#invites) };
      case 'remove':
      case 'retire':
        return who === author ? null : { kind, who };
      case 'appoint':
        return { kind, who, isAdmin: random.chance(0.8) };
      case 'depart':
        return { kind };
      case 'name':
      case 'text':
        return { kind, text };
      case 'list':
        return { kind, isSingle: random.chance(0.5) };
      default:
        if (targets.length === 0) return null;
        if (kind === 'pick')
          return { kind, message, option: random.between(1, 2), isOn: random.chance(0.85) };
        return kind === 'edit' ? { kind, message, text } : { kind, message };
    }
  }

  /** A key may be admitted again with another invite, even with another person's. */
  #admission(invite: Invite): Intent {
    const random = this.#random;
    const fresh = this.#active.length < EARLY_KEYS_MAX ? KEYS[this.#active.length] : undefined;
    const who = fresh !== undefined && random.chance(0.6) ? fresh : random.pick(this.#active);
    if (who === fresh) this.#active.push(who);
    const lie: Forgery = invite.device === undefined ? 'upgraded' : 'no-consent';
    const forgery = random.chance(0.12) ? lie : null;
    if (forgery === null && invite.device !== undefined) {
      this.#consents.set(who, [...(this.#consents.get(who) ?? []), invite.maker]);
    }
    return { kind: 'admit', invite, who, forgery };
  }

  /** The side with the quorum appends records to the log: usually the oldest pending one, otherwise a random author's next one. */
  #commit(count: number): void {
    for (let done = 0; done < count; done++) {
      const reached = this.#pending.filter(({ message }) => !this.#cutOff.has(message.author));
      const chosen = this.#random.chance(0.6) ? reached[0] : this.#random.pick(reached);
      if (chosen === undefined) return;
      const at = this.#pending.findIndex(({ message }) => message.author === chosen.message.author);
      const { intent, message } = this.#pending.splice(at, 1)[0] as Written;
      this.log.push({ ...message, ...ENTRY, seq: this.log.length + 2 });
      this.model.apply(message.author, message.id, intent);
    }
  }

  /** Delivers to an observer some pending records from its side of the partition and, on the side with the quorum, more log entries. */
  #deliver(index: number): void {
    const observer = this.#observers[index] as Observer;
    const random = this.#random;
    const isCutOff = this.#cutOff.has(index);
    for (const { wasCutOff, message } of this.#pending) {
      if ((wasCutOff === isCutOff || this.#cutOff.size === 0) && random.chance(0.7))
        observer.applyPending(message);
    }
    const { length } = this.log;
    if (!isCutOff)
      observer.commit(this.log, random.chance(0.5) ? length : random.between(0, length));
    observer.project(this.log, random.below(20));
    checkRoster(observer, this.#consents);
    if (observer.applied === length) checkFinalRoster(observer, this.model, KEYS);
  }
}

export function runPersonsSchedule(seed: number): PersonsOutcome {
  const schedule = new Schedule(seed);
  let failure: string | null = null;
  try {
    schedule.run();
  } catch (error) {
    failure = (error as Error).message;
  }
  const { devices, heirs, inheritedSeats, removed, retired } = schedule.model;
  const linked = [...devices].filter(([key, { person }]) => key !== firstDeviceOf(person)).length;
  return {
    failure,
    linked,
    retired: retired.size,
    removed: removed.size,
    heirs: heirs.size,
    inheritedSeats,
    records: schedule.log.length,
  };
}
