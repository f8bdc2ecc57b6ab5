/** The one sender and the one receiver of synced values. ../../groups/synced/README.md says where each value travels. */
import { sha256 } from '../../peer/keys/identity.ts';
import { NOTE_BYTES_MAX } from '../../peer/note.ts';
import { hexOf } from '../../util/bytes.ts';
import { allInTimeSlices } from '../../util/clock.ts';
import { indexed } from '../../util/indexed.ts';
import { writeNoteFor } from '../common/note-bus.ts';
import { encodeNote } from '../common/note-format.ts';
import type { DeviceNote } from './device-note.ts';
import type { DeviceContext, SyncedGroup, UserDevice, ValueExchange } from './synced-groups.ts';
import type { Trust } from './trust.ts';
import { ONLY, OFFERED_KINDS, PROFILE_KINDS } from '../../groups/synced/kinds.ts';
import {
  PERSON,
  placeOf,
  type Row,
  rowOf,
  type SyncedValues,
} from '../../groups/synced/synced-values.ts';
import { UNKNOWN_CHOICE_AT } from '../common/staying-out.ts';

type About = 'group' | 'person';

/** The rows of one scope that may leave this device. The digest of none is undefined, like the mark of an audience that was told nothing. */
interface Part {
  readonly rows: readonly Row[];
  readonly digest: string | undefined;
}

type Deps = Omit<DeviceContext, 'valueSync'>;

export class ValueSync implements ValueExchange {
  readonly #deps: Deps;
  readonly #synced: SyncedValues;
  /** A digest for each array of `SyncedValues.rowsIn`, which a change replaces. */
  readonly #digests = new WeakMap<readonly Row[], string>();
  #sending: Promise<unknown> = Promise.resolve();
  #sentRevision = -1;

  constructor(deps: Deps) {
    this.#deps = deps;
    this.#synced = deps.settingsStore.synced;
  }

  /** Writes the notes that are due, after those of an earlier call. Resolves with whether there were any. */
  send(): Promise<boolean> {
    const sent = this.#sending.then(() => this.#sendNow());
    this.#sending = sent.catch(() => null);
    return sent;
  }

  /** Like {@link send}, if the table has changed since the last call. */
  async sendChanges(): Promise<void> {
    await (this.#synced.revision === this.#sentRevision ? this.#sending : this.send());
  }

  /** What a device needs as soon as it joins this group. The rest follows in a note. */
  offeredIn(group: SyncedGroup): readonly Row[] {
    this.#declareIn([group]);
    return [...this.#personPart().rows, ...this.#groupPart(group).rows].filter(
      ([key]) => placeOf(key).kind in OFFERED_KINDS,
    );
  }

  /**
   * Merges the rows about the person, and those about `group`; it drops any others. The caller has checked that a device of the user
   * wrote them. With their `author`, they are not sent back.
   */
  receive(rows: readonly Row[], group: SyncedGroup | null, author?: UserDevice): void {
    const { settingsStore, syncedGroups } = this.#deps;
    if (rows.length === 0) return;
    const isTrusted = group?.syncState.offeredBy.every(syncedGroups.trust().trusts) === true;
    const believed = rows.filter(([key]) => {
      const { kind, scope } = placeOf(key);
      if (scope !== PERSON && scope !== group?.origin) return false;
      return isTrusted || !(kind in PROFILE_KINDS);
    });
    settingsStore.store.batch(() => {
      this.#declareIn(group === null ? [] : [group]);
      const before = group && { person: this.#personPart(), group: this.#groupPart(group) };
      this.#synced.receive(believed);
      if (before && author) this.#markAsTold(group, author, before, believed);
    });
  }

  /** The author has told the user's other devices in that group too, but no recovery file that only this device knows. */
  #markAsTold(
    carrier: SyncedGroup,
    author: UserDevice,
    before: Record<About, Part>,
    received: readonly Row[],
  ): void {
    const after = { person: this.#personPart(), group: this.#groupPart(carrier) };
    const informed = new Set([author, ...carrier.siblings].map(({ device }) => device));
    const inNote = new Set(received.map((row) => JSON.stringify(row)));
    for (const about of ['group', 'person'] as const) {
      const { digest, rows } = after[about];
      const hasHadAll = rows.every((row) => inNote.has(JSON.stringify(row)));
      for (const group of about === 'group' ? [carrier] : this.#deps.syncedGroups.all())
        for (const { device, key } of group.siblings) {
          const wasTold = group.syncState.toldValues?.[key]?.[about] === before[about].digest;
          if (informed.has(device) && (wasTold || hasHadAll)) this.#mark(group, key, about, digest);
        }
    }
  }

  /** Declares to the other devices what this one has decided by itself: its *Stay out*, its consent and its numbers of namesakes. */
  #declareIn(groups: readonly SyncedGroup[]): void {
    const { labels, settingsStore } = this.#deps;
    settingsStore.store.batch(() => {
      for (const { origin, session, status } of groups) {
        const { stayedOutAt: at = UNKNOWN_CHOICE_AT, staysOut = false } = session.settings ?? {};
        const no = { value: staysOut, at: staysOut ? at : at + 1 };
        if (at !== UNKNOWN_CHOICE_AT) this.#synced.merge([rowOf(origin, 'staysOut', ONLY, no)]);
        if (status.reach?.isAnywhere === true && session.reach.hasConsent)
          this.#synced.merge([rowOf(origin, 'publicServers', ONLY, { value: true, at: 1 })]);
        labels.declareIn(origin);
      }
    });
  }

  #groupPart({ origin }: SyncedGroup): Part {
    return this.#partOf(this.#synced.rowsIn(origin));
  }

  /** Without the rows whose id is a withheld group. */
  #personPart(): Part {
    const { deviceStore, settingsStore } = this.#deps;
    const withheld = deviceStore.head.withheld.map((ref) => settingsStore.group(ref)?.origin);
    return this.#partOf(
      this.#synced.rowsIn(PERSON).filter(([key]) => !withheld.includes(placeOf(key).id)),
    );
  }

  #partOf(rows: readonly Row[]): Part {
    if (rows.length === 0) return { rows, digest: undefined };
    const digest = this.#digests.get(rows) ?? hexOf(sha256(encodeNote(rows)).subarray(0, 12));
    this.#digests.set(rows, digest);
    return { rows, digest };
  }

  async #sendNow(): Promise<boolean> {
    const { recoveryBoxesOf, syncedGroups } = this.#deps;
    const all = syncedGroups.all();
    this.#declareIn(all);
    this.#sentRevision = this.#synced.revision;
    const heard = all.filter(
      ({ ref, siblings }) => siblings.length + recoveryBoxesOf(ref).length > 0,
    );
    if (heard.length === 0) return false;
    const [person, trust] = [this.#personPart(), syncedGroups.trust(all)];
    const isChat = ({ status }: SyncedGroup): boolean => status.direct !== undefined;
    const hasOnlyChats = heard.every(isChat);
    const sent = await allInTimeSlices(heard, (group) =>
      this.#sendIn(group, hasOnlyChats || !isChat(group) ? person : null, trust),
    );
    return sent.includes(true);
  }

  async #sendIn(group: SyncedGroup, person: Part | null, { trusts }: Trust): Promise<boolean> {
    const { peer, ref, siblings } = group;
    const files = this.#deps.recoveryBoxesOf(ref);
    const parts = { group: this.#groupPart(group), person };
    const dueFor = (audience: string): About[] =>
      (['group', 'person'] as const).filter((about) => {
        const digest = parts[about]?.digest;
        if (digest === undefined || digest === group.syncState.toldValues?.[audience]?.[about])
          return false;
        return about === 'group' || files.includes(audience) || trusts(audience);
      });
    const audiences = [...siblings.map(({ key }) => key), ...files];
    let isSent = false;
    // Audiences that lack the same parts share their notes.
    for (const alike of indexed(audiences, (one) => [dueFor(one).join()]).values()) {
      const due = dueFor(alike[0] ?? '');
      const boxes = alike.filter((one) => files.includes(one));
      const devices = alike.filter((one) => !files.includes(one));
      for (const note of notesWith(due.flatMap((about) => parts[about]?.rows ?? []))) {
        if ((await writeNoteFor(peer, 'devices', note, { devices, boxes })) === null) return isSent;
        isSent = true;
      }
      for (const about of due)
        for (const one of alike) this.#mark(group, one, about, parts[about]?.digest);
    }
    return isSent;
  }

  #mark({ ref, syncState }: SyncedGroup, audience: string, about: About, digest?: string): void {
    const { toldValues: known = {} } = syncState;
    if (known[audience]?.[about] === digest) return;
    const toldValues = { ...known, [audience]: { ...known[audience], [about]: digest } };
    this.#deps.deviceStore.trackProgress(ref, { toldValues });
  }
}

/** Packs rows into as few notes as their order allows. */
export function notesWith(rows: readonly Row[]): readonly DeviceNote[] {
  const room = NOTE_BYTES_MAX - encodeNote({ kind: 'values', values: [] }).length;
  const parts: Row[][] = [];
  let left = 0;
  for (const row of rows) {
    const bytes = encodeNote(row).length + 1;
    if (bytes > left) {
      parts.push([]);
      left = room;
    }
    parts.at(-1)?.push(row);
    left -= bytes;
  }
  return parts.map((values) => ({ kind: 'values', values }));
}
