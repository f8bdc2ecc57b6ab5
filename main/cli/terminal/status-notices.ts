/** Turns the peer's statuses into an interactive terminal's lines: one for each change of leader, of who is online, and of this peer's address. */
import { isCurrentMember, isLive, type PersonKey } from '../../../shared/model.ts';
import { personKeyOf, personsOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { TerminalNames } from './member-names.ts';
import { addressLines, unconfirmedLines } from './status-lines.ts';

/** Every election passes through states without a leader or a quorum. They are printed only if they last this long. */
const ELECTION_MS = 2_000;

/** Null while the peer is still joining. */
export function leaderLine(
  { established, leader, role }: PeerStatus,
  names: TerminalNames,
): string | null {
  if (role === 'joining') return null;
  if (leader === null) return '-- nobody leads';
  return `-- ${names.ofId(leader)} leads${established ? '' : ' without a quorum'}`;
}

export class StatusNotices {
  readonly #print: (line: string) => void;
  readonly #names: TerminalNames;
  /** Who leads and whether with a quorum: in the last status, and in the last printed line. */
  #leadership = '';
  #printedLeadership = '';
  #electionTimer: NodeJS.Timeout | undefined;
  /** Has only the persons whose computer was online since the start. */
  readonly #isOnline = new Map<PersonKey, boolean>();
  /** The last printed line about this peer's address; null while the address is not followed. */
  #addressLine: string | null = null;
  #unconfirmedLine: string | undefined;

  constructor(print: (line: string) => void, names: TerminalNames) {
    this.#print = print;
    this.#names = names;
  }

  /** For a peer that listens on all interfaces, whose user can't know the address from the options. */
  followAddress(): void {
    this.#addressLine ??= '';
  }

  onStatus(status: PeerStatus): void {
    this.#trackAddress(status);
    this.#trackPresence(status);
    this.#trackLeader(status);
    const [unconfirmed] = unconfirmedLines(status);
    if (unconfirmed !== undefined && unconfirmed !== this.#unconfirmedLine)
      this.#print(`-- ${unconfirmed}`);
    this.#unconfirmedLine = unconfirmed;
  }

  #trackAddress(status: PeerStatus): void {
    const [line] = addressLines(status);
    if (this.#addressLine === null || line === undefined || line === this.#addressLine) return;
    this.#addressLine = line;
    this.#print(`-- ${line}`);
  }

  #trackLeader(status: PeerStatus): void {
    const line = leaderLine(status, this.#names);
    const leadership = `${status.leader} ${status.established}`;
    if (line === null || leadership === this.#leadership) return;
    this.#leadership = leadership;
    clearTimeout(this.#electionTimer);
    if (leadership === this.#printedLeadership) return;
    const print = (): void => {
      this.#printedLeadership = leadership;
      this.#print(line);
    };
    if (status.established) print();
    else this.#electionTimer = setTimeout(print, ELECTION_MS);
  }

  /** Browsers are left out, because a phone disconnects whenever its screen goes dark. */
  #trackPresence(status: PeerStatus): void {
    const live = new Set([status, ...status.peers.filter(isLive)].map(({ key }) => key));
    const online = status.members
      .filter(({ key, learner }) => learner !== true && live.has(key))
      .map(personKeyOf);
    for (const { key } of personsOf(status.members).filter(isCurrentMember)) {
      const [wasOnline, isOnline] = [this.#isOnline.get(key), online.includes(key)];
      if (isOnline || wasOnline !== undefined) this.#isOnline.set(key, isOnline);
      if (wasOnline === !isOnline)
        this.#print(`-- ${this.#names.ofKey(key)} is ${isOnline ? 'back' : 'away'}`);
    }
  }
}
