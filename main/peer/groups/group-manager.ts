/**
 * All groups of this user, who is in each of them at the same time. No group waits for another one, and what is wrong
 * with one shows on its own card.
 */
import type { FormError, GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Leaving } from '../node/peer.ts';
import { removeFolder, removeSetAside, setAside } from './group-folders.ts';
import type { GroupRecord } from './settings-store.ts';
import type { OnlyHere } from './window/quit-warning.ts';
import { OpenGroup, type OpenGroupOptions } from './open-group.ts';
import { groupOf, type Opening, toJoinOn, toReopen } from './opening.ts';
import { withTimeout } from '../with-timeout.ts';

/** Receives the events of all groups; each window has one. */
export interface GroupListener {
  readonly hear: (ref: GroupRef, event: GroupEvent) => void;
  /** Some card may have changed. */
  readonly renew: () => void;
  /** A new group could not be opened; its opener has the reason. */
  readonly refuse: (group: OpenGroup) => void;
  /** A group was removed from the list. */
  readonly forget: (ref: GroupRef) => void;
}

export interface GroupManagerOptions extends Omit<
  OpenGroupOptions,
  'changed' | 'refused' | 'tell'
> {
  /** Removes a group's key from this user's store; takes the group's id, hex. */
  readonly forgetInvite: (group: string) => Promise<void>;
}

/** At start so many groups open at once. With more, the window and the groups that are open would have to wait. */
const opensAtOnce = 8;
/** A group that takes longer than this to open makes room for the next one, milliseconds. */
const turnMs = 2_000;

export class GroupManager {
  readonly #options: GroupManagerOptions;
  /** The groups in the list. */
  readonly #listed = new Map<GroupRef, OpenGroup>();
  /** Groups that are about to come into the list, or to leave it. */
  readonly #unlisted = new Set<OpenGroup>();
  readonly #listeners = new Set<GroupListener>();
  #ended = false;

  constructor(options: GroupManagerOptions) {
    this.#options = options;
    const { groups } = options;
    for (const { ref } of [...groups.groups(), ...groups.joins()]) {
      this.#listed.set(ref, this.#newGroup(ref));
    }
  }

  subscribe(listener: GroupListener): void {
    this.#listeners.add(listener);
  }

  /** Nothing is opened or told any more. */
  get hasEnded(): boolean {
    return this.#ended;
  }

  /** The groups in the list, the one where something was said last first. One that is being joined counts as the newest. */
  list(): readonly OpenGroup[] {
    const { groups } = this.#options;
    const activeAt = ({ ref }: OpenGroup): number =>
      groups.group(ref)?.activeAt ?? Number.MAX_VALUE;
    return [...this.#listed.values()].sort((a, b) => activeAt(b) - activeAt(a));
  }

  /** A group of the list; null if this user is no longer in it. */
  get(ref: GroupRef): OpenGroup | null {
    return this.#listed.get(ref) ?? null;
  }

  /** Whether any group is open. Then others may count on this peer. */
  get isAnyOpen(): boolean {
    return this.list().some(({ phase }) => phase.kind === 'open');
  }

  /** Groups in which this user has sent something that nobody else has yet, and how many messages and files. */
  get onlyHere(): readonly OnlyHere[] {
    return this.list()
      .map((group) => ({
        name: group.card().name,
        messages: group.onlyHere,
        files: group.filesOnlyHere,
      }))
      .filter(({ files, messages }) => files + messages > 0);
  }

  /** Groups that nobody can join while this app is closed, although people are invited. */
  get onlyDoors(): readonly OpenGroup[] {
    return this.list().filter(({ isOnlyDoor }) => isOnlyDoor);
  }

  /**
   * Opens every group that is not open yet, several at once. Then goes on joining those that had not answered when the
   * app ended.
   */
  async openAll(): Promise<void> {
    const { groups, log } = this.#options;
    const waiting = groups.groups().values();
    // All of these loops take from the same iterator.
    const openNext = async (): Promise<void> => {
      for (const record of waiting) await this.#openIdle(record.ref, toReopen(record));
    };
    await Promise.all(Array.from({ length: opensAtOnce }, openNext));
    for (const join of groups.joins()) await this.#openIdle(join.ref, toJoinOn(join));
    if (!this.#ended) await removeSetAside(groups.folder, log);
  }

  async #openIdle(ref: GroupRef, opening: Opening): Promise<void> {
    const group = this.#listed.get(ref);
    if (!this.#ended && group?.opener.isIdle === true)
      await withTimeout(group.opener.open(opening), turnMs);
  }

  /**
   * Opens a group that is new here. It comes into the list when it is known that it can go on. If `isAnyPort`, it takes
   * another port where somebody else has the one that it asks for.
   */
  async enter(
    ref: GroupRef,
    opening: Opening,
    isAnyPort: boolean,
  ): Promise<Result<null, FormError>> {
    if (this.#ended) return err({ field: null, code: 'NOT_READY', message: t.errors.closing });
    const group = this.#newGroup(ref);
    this.#unlisted.add(group);
    let opened = await group.opener.open(opening);
    if (!opened.ok && opened.error.code === 'PORT_IN_USE' && isAnyPort) {
      opened = await group.opener.open({ ...opening, identity: { ...opening.identity, port: 0 } });
    }
    this.#unlisted.delete(group);
    if (!opened.ok) return opened;
    this.#listed.set(ref, group);
    return ok(null);
  }

  /** The group that an invite leads to; null if this user is not in it, or has to join it anew. */
  knownBy(invite: string): OpenGroup | null {
    const id = groupOf(invite);
    if (id === null) return null;
    // A group that has gone on without somebody has another id in its invites.
    const isFor = ({ group, ref }: GroupRecord): boolean =>
      group === id || this.get(ref)?.groupId === id;
    const known = this.#options.groups
      .groups()
      .filter(isFor)
      .map(({ ref }) => this.get(ref));
    return known.find((group) => group?.isOver === false) ?? null;
  }

  /** Takes a group out of the list and leaves it. */
  async drop(group: OpenGroup, how?: Leaving): Promise<void> {
    this.#options.groups.forgetJoin(group.ref);
    this.#listed.delete(group.ref);
    this.#unlisted.add(group);
    for (const listener of this.#listeners) listener.forget(group.ref);
    await group.opener.leave(how);
    this.#unlisted.delete(group);
  }

  /** Says goodbye for good: nothing of the group stays on this machine. */
  async leaveForGood(group: OpenGroup): Promise<void> {
    const { forgetInvite, groups, log } = this.#options;
    const { ref } = group;
    await this.drop(group, 'for-good');
    const id = groups.group(ref)?.group;
    const aside = await setAside(groups.folderOf(ref));
    groups.forgetGroup(ref);
    await removeFolder(aside, log);
    // If the same group was joined anew, it still needs the key.
    const isElsewhere = groups.groups().some((other) => other.group === id);
    if (id !== undefined && !isElsewhere) await forgetInvite(id);
  }

  /** The settings are others: the language of the cards, and what people see of each other. */
  renew(): void {
    for (const { presences, sharing } of this.#listed.values()) {
      presences.renew();
      sharing.renew();
    }
    this.changed();
  }

  /** The cards of groups may have changed, or something that concerns no single group. */
  changed(): void {
    if (!this.#ended) for (const listener of this.#listeners) listener.renew();
  }

  /** Leaves all groups for now, at the same time. Nothing is opened or told after that. */
  async leave(): Promise<void> {
    this.#ended = true;
    const all = [...this.#listed.values(), ...this.#unlisted];
    await Promise.all(all.map((group) => group.opener.leave()));
  }

  #newGroup(ref: GroupRef): OpenGroup {
    const group: OpenGroup = new OpenGroup(ref, {
      ...this.#options,
      tell: (event) => {
        for (const listener of this.#listeners) listener.hear(ref, event);
      },
      changed: () => this.changed(),
      refused: () => {
        this.#options.groups.forgetJoin(ref);
        for (const listener of this.#listeners) listener.refuse(group);
        this.changed();
      },
    });
    return group;
  }
}
