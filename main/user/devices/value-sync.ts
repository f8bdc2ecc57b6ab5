/** The one sender and the one receiver of synced values. ../synced/README.md says where each value travels. */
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
import { kindNamed } from '../synced/kinds.ts';
import { applyToApp, type Context, isMirrored, readFromApp } from '../synced/mirror.ts';
import { PERSON, placeOf, type Row } from '../synced/synced-values.ts';

type About = 'group' | 'person';

/** The rows of one scope that may leave this device. The digest of none is undefined, like the mark of an audience that was told nothing. */
interface Part {
  readonly rows: readonly Row[];
  readonly digest: string | undefined;
}

type Deps = Omit<DeviceContext, 'valueSync'>;

export class ValueSync implements ValueExchange {
  readonly #deps: Deps;
  readonly #app: Context;
  /** A digest for each array of `SyncedValues.rowsIn`, which a change replaces. */
  readonly #digests = new WeakMap<readonly Row[], string>();
  #sending: Promise<unknown> = Promise.resolve();
  #sentRevision = -1;

  constructor(deps: Deps) {
    const { labels, manager, settingsStore, synced } = deps;
    this.#deps = deps;
    this.#app = { labels, manager, settingsStore, synced };
  }

  /** Writes the notes that are due, after those of an earlier call. Resolves with whether there were any. */
  send(): Promise<boolean> {
    const sent = this.#sending.then(() => this.#sendNow());
    this.#sending = sent.catch(() => null);
    return sent;
  }

  /** Like {@link send}, if the table has changed since the last call. */
  async sendChanges(): Promise<void> {
    await (this.#deps.synced.revision === this.#sentRevision ? this.#sending : this.send());
  }

  /** What a device needs as soon as it joins this group. The rest follows in a note. */
  offeredIn(group: SyncedGroup): readonly Row[] {
    this.#read([group]);
    return [...this.#personPart().rows, ...this.#groupPart(group).rows].filter(isMirrored);
  }

  /**
   * Merges the rows about the person, and those about `group`; it drops any others. The caller has checked that a device of the user
   * wrote them. With their `author`, they are not sent back.
   */
  receive(rows: readonly Row[], group: SyncedGroup | null, author?: UserDevice): void {
    const { settingsStore, synced, syncedGroups } = this.#deps;
    if (rows.length === 0) return;
    const isTrusted = group?.syncState.offeredBy.every(syncedGroups.trust().trusts) === true;
    const believed = rows.filter(([key]) => {
      const { kind, scope } = placeOf(key);
      if (scope !== PERSON && scope !== group?.origin) return false;
      return isTrusted || kindNamed(kind)?.needsTrustedGroup !== true;
    });
    settingsStore.store.batch(() => {
      this.#read(group === null ? [] : [group]);
      const before = group && { person: this.#personPart(), group: this.#groupPart(group) };
      const changed = synced.receive(believed);
      applyToApp(this.#app, changed);
      if (group !== null) applyToApp(this.#contextOf(group), changed);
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

  #contextOf(group: SyncedGroup): Context {
    const settings = this.#deps.settingsStore.group(group.ref) ?? group.settings;
    return { ...this.#app, ...group, settings };
  }

  #read(groups: readonly SyncedGroup[]): void {
    const { deviceStore, settingsStore, synced } = this.#deps;
    // While one membership replaces another in the same group, the newer one has the user's choices.
    const byAge = groups.toSorted((a, b) => a.settings.joinedAt - b.settings.joinedAt);
    const newest = [...new Map(byAge.map((group) => [group.origin, group])).values()];
    settingsStore.store.batch(() => {
      readFromApp(this.#app);
      const fresh = newest.filter(({ syncState }) => syncState.isFresh === true);
      for (const group of fresh) {
        applyToApp(this.#contextOf(group), synced.rowsIn(group.origin));
        deviceStore.changeGroup(group.ref, { isFresh: undefined });
      }
      for (const group of newest) readFromApp(this.#contextOf(group));
    });
  }

  #groupPart({ origin }: SyncedGroup): Part {
    return this.#partOf(this.#deps.synced.rowsIn(origin));
  }

  /** Without the rows whose id is a withheld group. */
  #personPart(): Part {
    const { deviceStore, settingsStore, synced } = this.#deps;
    const withheld = deviceStore.head.withheld.map((ref) => settingsStore.group(ref)?.origin);
    return this.#partOf(
      synced.rowsIn(PERSON).filter(([key]) => !withheld.includes(placeOf(key).id)),
    );
  }

  #partOf(rows: readonly Row[]): Part {
    if (rows.length === 0) return { rows, digest: undefined };
    const digest = this.#digests.get(rows) ?? hexOf(sha256(encodeNote(rows)).subarray(0, 12));
    this.#digests.set(rows, digest);
    return { rows, digest };
  }

  async #sendNow(): Promise<boolean> {
    const { recoveryBoxesOf, synced, syncedGroups } = this.#deps;
    const all = syncedGroups.all();
    this.#read(all);
    this.#sentRevision = synced.revision;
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
