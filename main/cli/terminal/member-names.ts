/** Display names of the members, by peer id and by public key, sanitised for the terminal. */
import type { DeviceOrPersonKey, PeerInfo, MemberDevice, PeerId } from '../../../shared/model.ts';
import { defaultNameOf } from '../../../shared/names.ts';
import { namesAtTerminal, printable } from './status-lines.ts';

export class TerminalNames {
  readonly #names = new Map<PeerId | DeviceOrPersonKey, string>();
  readonly #ids = new Map<DeviceOrPersonKey, PeerId>();

  /** Takes the current names from the peer's status. */
  update(members: readonly MemberDevice[]): void {
    const names = namesAtTerminal(members);
    this.#set(members.map((member) => ({ ...member, name: names.get(member.key) ?? member.name })));
  }

  /** Adds unknown members only: the names in a voter set entry may be outdated. */
  addMissing(voters: readonly PeerInfo[]): void {
    this.#set(voters.filter(({ key }) => !this.#ids.has(key)));
  }

  /** Records the name of an unknown key. A mailbox batch delivers a new member's messages before the status that lists the member. */
  introduce({ key, name }: Pick<PeerInfo, 'key' | 'name'>): void {
    if (!this.#names.has(key)) this.#names.set(key, name);
  }

  /** Undefined for an unknown member. */
  find(member: PeerId | DeviceOrPersonKey): string | undefined {
    const name = this.#names.get(member);
    return name === undefined ? undefined : printable(name);
  }

  ofKey(key: DeviceOrPersonKey): string {
    return this.find(key) ?? 'somebody';
  }

  ofId(id: PeerId): string {
    return this.find(id) ?? defaultNameOf(id);
  }

  idOf(key: DeviceOrPersonKey): PeerId | undefined {
    return this.#ids.get(key);
  }

  #set(members: readonly PeerInfo[]): void {
    for (const { id, key, name } of members) {
      this.#names.set(id, name).set(key, name);
      this.#ids.set(key, id);
    }
  }
}
