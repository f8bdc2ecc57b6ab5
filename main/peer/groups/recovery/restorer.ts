/**
 * Restores from a recovery file. This device joins each group as a newcomer with fresh keys, reads there of newer groups, and
 * retires the user's earlier devices, whose votes end with them.
 */
import { currentDevicesOf } from '../../../../shared/direct.ts';
import { isCurrentMember, type MemberEntry } from '../../../../shared/model.ts';
import { devicesOf, personOf, selfOf } from '../../../../shared/persons.ts';
import { bytesOfHex } from '../../bytes.ts';
import { parseDeviceLink } from '../../keys/invite.ts';
import { boxOfSecret } from '../../notes/note-sealer.ts';
import type { OwnDevices } from '../devices/own-devices.ts';
import { ownMemberOf } from '../group-card.ts';
import type { GroupManager } from '../group-manager.ts';
import type { Running } from '../running-group.ts';
import { revokeRecoveryInvites } from './coverage.ts';
import type { RecoveryContent, RecoveryEntry } from './recovery-file.ts';
import { openRecoveryNote } from './recovery-note.ts';
import type { RecoveryStore, Restoring } from './recovery-store.ts';

/** A group that never answers keeps the file's secret on this device for this long at most, milliseconds. */
const RESTORING_MS = 30 * 86_400_000;

export interface RestorerDeps {
  readonly devices: Pick<OwnDevices, 'joinGroups'>;
  readonly manager: Pick<GroupManager, 'leavePermanently'>;
  readonly store: RecoveryStore;
}

export class Restorer {
  readonly #deps: RestorerDeps;

  constructor(deps: RestorerDeps) {
    this.#deps = deps;
  }

  /** False if the disk refuses. */
  async begin({ groups, madeAt, secret }: RecoveryContent, retires: boolean): Promise<boolean> {
    const { data } = this.#deps.store;
    data.file = { madeAt, box: boxOfSecret(bytesOfHex(secret)), groups: {} };
    data.restoring = { since: Date.now(), secret, retires, open: {} };
    data.refused = [];
    return this.#join(groups, []);
  }

  /** Takes each group one step further. */
  async advance(all: readonly Running[]): Promise<void> {
    const { data } = this.#deps.store;
    const { restoring } = data;
    if (restoring === null) return;
    for (const running of all) {
      if (running.id in restoring.open) await this.#settle(running, restoring);
    }
    const isOver = Math.abs(Date.now() - restoring.since) > RESTORING_MS;
    if (isOver || Object.keys(restoring.open).length === 0) data.restoring = null;
  }

  /** A group has refused the join with this link. */
  onRefused(link: string): void {
    const { data } = this.#deps.store;
    const invite = inviteIn(link) ?? '';
    for (const [id, title] of Object.entries(data.restoring?.open ?? {})) {
      if (data.file?.groups[id]?.invites.includes(invite) !== true) continue;
      data.refused.push(title);
      delete data.restoring?.open[id];
      delete data.file.groups[id];
    }
  }

  async #join(entries: readonly RecoveryEntry[], carriers: readonly string[]): Promise<boolean> {
    const { devices, store } = this.#deps;
    const { file, refused, restoring } = store.data;
    if (file === null || restoring === null) return false;
    // Of several notes about one group, the last has the newest addresses.
    const fresh = [...new Map(entries.map((entry) => [entry.group, entry])).values()].filter(
      ({ group, link, title }) =>
        !(group in file.groups) && !refused.includes(title) && inviteIn(link) !== null,
    );
    if (fresh.length === 0) return true;
    for (const { group, link, title } of fresh) {
      file.groups[group] = { invites: [inviteIn(link) ?? ''], carriers: [...carriers] };
      restoring.open[group] = title;
    }
    const offers = fresh.map(({ group, link, name }) => ({ group, invite: link, name }));
    return (await devices.joinGroups(offers)) && store.save();
  }

  async #settle(running: Running, restoring: Restoring): Promise<void> {
    const { group, id, peer, status } = running;
    const self = ownMemberOf(status);
    if (self === null || status.commit === 0 || status.progress !== null) return;
    const near = status.peers.filter(({ connected, suspected }) => connected && !suspected);
    const isCaughtUp = near.length > 0 && near.every(({ commit }) => commit <= status.commit);
    await this.#join(await newerGroupsIn(running, bytesOfHex(restoring.secret)), [id]);
    const cameWith = this.#deps.store.data.file?.groups[id]?.invites[0];
    if (self.invitedWith !== cameWith) {
      // This device was in the group before, unless its admission is still to come.
      if (isCaughtUp && status.established) delete restoring.open[id];
      return;
    }
    const earlier = devicesOf(selfOf(status), status.members).filter(({ key }) => key !== self.key);
    if (isCaughtUp && hasLeft(earlier)) {
      delete restoring.open[id];
      return this.#deps.manager.leavePermanently(group);
    }
    if (restoring.retires) {
      for (const device of currentDevicesOf(selfOf(status), status)) {
        if (isLost(device, self, restoring))
          await peer.devices.retire({ device: device.key, isLost: true });
      }
      // A thief may have made a file too.
      await revokeRecoveryInvites(running, (key) => key !== cameWith);
    }
    if (isCaughtUp) delete restoring.open[id];
  }
}

function inviteIn(link: string): string | null {
  const parsed = parseDeviceLink(link);
  return parsed.ok ? parsed.value.ticket.invite.key : null;
}

async function newerGroupsIn(
  { peer, status }: Running,
  secret: Uint8Array,
): Promise<RecoveryEntry[]> {
  const notes = await peer.notes.read('recovery', { secret });
  return notes
    .filter(({ author }) => personOf(author, status.members) === selfOf(status))
    .flatMap(({ content }) => openRecoveryNote(content, secret) ?? []);
}

/** The user has left the group since the file was made. */
function hasLeft(earlier: readonly MemberEntry[]): boolean {
  const newest = earlier.toSorted((a, b) => (a.linkedAt ?? 0) - (b.linkedAt ?? 0)).at(-1);
  return newest?.departed === true && !earlier.some(isCurrentMember);
}

/** Every other device, but for those that this one has linked, and those that were restored from the same file later. */
function isLost(device: MemberEntry, self: MemberEntry, { since }: Restoring): boolean {
  if (device.key === self.key || device.linkedBy === self.key) return false;
  return (
    device.invitedWith !== self.invitedWith || (device.linkedAt ?? 0) < (self.linkedAt ?? since)
  );
}
