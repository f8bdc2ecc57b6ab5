/** Compares what the open windows claim with the other devices' disks, with what their users have read, and with what the peers do. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DETACHED_FILE } from '../../../main/peer/data-folder/detached-file.ts';
import { DATABASE_FILE } from '../../../main/peer/storage/file-names.ts';
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { readersOf } from '../../../renderer/store/conversation/holders.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { Club, Device } from '../club.ts';
import { reaches } from '../host/outages.ts';
import { textsOf } from '../screen.ts';
import type { PanelReading, Readings } from './readings.ts';

const MESSAGE_FILES = [DATABASE_FILE, `${DATABASE_FILE}-wal`, DETACHED_FILE];

export class ClaimChecker {
  readonly #club: Club;
  readonly #readings: Readings;
  /** The texts that were found on a disk of another device than their author's. A restore does not undo a delivery. */
  readonly #delivered = new Set<string>();
  /** By text. */
  readonly #authors = new Map<string, Device>();

  constructor(club: Club, readings: Readings) {
    this.#club = club;
    this.#readings = readings;
  }

  /** Call before the text is sent. No text may be a part of another. */
  trackText(text: string, author: Device): void {
    this.#authors.set(text, author);
  }

  /** Looks for the texts in a device's files. Call it before they are replaced. */
  searchDisk(device: Device): void {
    const contents = readdirSync(device.folder, { encoding: 'utf8', recursive: true })
      .filter((path) => MESSAGE_FILES.includes(basename(path)))
      .map((path) => readFileSync(join(device.folder, path)));
    for (const [text, author] of this.#authors) {
      if (author === device || this.#delivered.has(text)) continue;
      if (contents.some((bytes) => bytes.includes(text))) this.#delivered.add(text);
    }
  }

  /** What must hold after every change of a window. `Device.seen` has the texts that a user has read. */
  checkWindow(device: Device, screen: ChatState): void {
    const club = this.#club;
    const others = club.active.filter((other) => other !== device);
    for (const row of textsOf(screen)) {
      const { text } = row.content;
      const tick = this.#readings.tickOf(screen, row);
      if (tick === 'delivered' && !this.#delivered.has(text)) {
        for (const other of others) this.searchDisk(other);
        if (!this.#delivered.has(text))
          club.report(`ticks: ${device.name} shows “${text}” as delivered, and no other disk has it`);
      }
      if (tick !== 'read') continue;
      const readers = others.filter(({ seen }) => seen.has(text)).map(({ owner }) => owner.key);
      if (readers.length === 0 || readersOf(screen, row).some((who) => !readers.includes(who)))
        club.report(`ticks: ${device.name} shows “${text}” as read by a person who has not`);
    }
    const panel = this.panelOf(device);
    if (panel?.isElecting === true && (panel.leader !== null))
      club.report(`panel: ${device.name} contradicts itself: ${panel.words}`);
  }

  panelOf({ screen }: Device): PanelReading | null {
    return screen?.status ? this.#readings.panelOf(screen.status) : null;
  }

  /** Call once the group has had time to notice a fault. */
  checkLeader(device: Device, { hasQuorum, leader, words }: PanelReading): void {
    if (leader === null && !hasQuorum) return;
    const leads = this.#club.active.some(({ app, host }) => {
      const status = app?.peerStatus;
      if (status?.id !== leader || !reaches(device.host, host)) return false;
      return status.role === 'leader' && status.established === hasQuorum;
    });
    if (!leads) this.#club.report(`leader: ${device.name} says “${words}”, and that one does not lead`);
  }

  /** `panel` is what the window said when the message was written. */
  checkFinality(device: Device, panel: PanelReading, message: MessageId): void {
    const isFinal = textsOf(device.screen).some(({ id, seq }) => id === message && seq !== null);
    // Mail gets around a partition, so a text may then become final without a quorum here.
    const mayBeFinal = panel.hasQuorum || device.screen?.status?.mailbox?.state === 'on';
    if (isFinal ? !mayBeFinal : panel.hasQuorum)
      this.#club.report(
        `quorum: ${device.name} says “${panel.words}”, and a text ${isFinal ? 'becomes final' : 'stays pending'}`,
      );
    if (panel.isElecting && this.panelOf(device)?.isElecting === true)
      this.#club.report(`panel: ${device.name} keeps saying “${panel.words}”`);
  }

  /** For a message whose receipt has had time to arrive. */
  checkTickIsShown({ name, screen }: Device, message: MessageId): void {
    const row = textsOf(screen).find(({ id }) => id === message);
    const tick = screen && row && this.#readings.tickOf(screen, row);
    if (tick !== 'delivered' && tick !== 'read')
      this.#club.report(`late: ${name} still shows “${row?.content.text}” as ${tick}`);
  }
}
