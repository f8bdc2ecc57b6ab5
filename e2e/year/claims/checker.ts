/** Compares what the open windows claim with the other devices' disks, with what their users have read, and with what the peers do. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DETACHED_FILE } from '../../../main/peer/data-folder/detached-file.ts';
import { DATABASE_FILE } from '../../../main/peer/storage/file-names.ts';
import { type AloneReason, aloneReasonOf } from '../../../renderer/store/alone.ts';
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { readersOf } from '../../../renderer/store/conversation/holders.ts';
import type { PanelState } from '../../../renderer/store/panel-state.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import type { MessageId } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { must } from '../../../shared/util/assert.ts';
import type { Club, Device } from '../club.ts';
import { hasRoute, hasUdp, hostOf, OFFICE, placeOf } from '../../host/networks.ts';
import { reaches } from '../../host/outages.ts';
import { textsOf } from '../screen.ts';
import type { Plan } from './plans.ts';
import type { Readings } from './readings.ts';

const MESSAGE_FILES = [DATABASE_FILE, `${DATABASE_FILE}-wal`, DETACHED_FILE];

export class ClaimChecker {
  readonly #club: Club;
  readonly #plan: Plan;
  readonly #readings: Readings;
  /** The texts that were found on a disk of another device than their author's. A restore does not undo a delivery. */
  readonly #delivered = new Set<string>();
  /** By text. */
  readonly #authors = new Map<string, Device>();

  constructor(club: Club, plan: Plan, readings: Readings) {
    this.#plan = plan;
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
          club.report(
            `ticks: ${device.name} shows “${text}” as delivered, and no other disk has it`,
          );
      }
      if (tick !== 'read') continue;
      const readers = others.filter(({ seen }) => seen.has(text)).map(({ owner }) => owner.key);
      if (readers.length === 0 || readersOf(screen, row).some((who) => !readers.includes(who)))
        club.report(`ticks: ${device.name} shows “${text}” as read by a person who has not`);
    }
  }

  panelOf({ name, screen }: Device): PanelState {
    return this.#readings.panelOf(must(screen?.status, `${name} has a status`));
  }

  canConnect({ host: one }: Device, { host: other }: Device): boolean {
    const canPunch = this.#plan.works === 'anywhere' && hasUdp(one) && hasUdp(other);
    return reaches(one, other) && (hasRoute(one, other) || canPunch);
  }

  /** Call once the group has had time to notice a fault. */
  checkPanel(device: Device, panel: PanelState): void {
    const { host, name, screen } = device;
    const club = this.#club;
    const online = club.active.flatMap((other) =>
      this.canConnect(device, other) ? (other.app?.peerStatus ?? []) : [],
    );
    for (const untruth of untruthsIn(panel, online))
      club.report(`panel: ${name} shows ${describePanel(panel)}, but ${untruth}`);
    const status = must(screen?.status, `${name} has a status`);
    const [shown, own] = [selfMemberOf(status)?.address ?? '', hostOf(host)];
    if (own !== null && !shown.startsWith(`${own}:`))
      club.report(`address: ${name} shows ${shown}, but has ${own}`);
    const [reason, truth] = [aloneReasonOf(status), this.#whyAlone(device)];
    if (online.length === 1 && reason !== truth)
      club.report(`alone: ${name} gives the reason “${reason}”, not “${truth}”`);
  }

  #whyAlone({ host }: Device): AloneReason {
    const { hasMailbox, works } = this.#plan;
    if (placeOf(host) === 'offline') return 'no-network';
    if (hasMailbox === true || works === 'anywhere') return 'by-mail';
    return works === undefined || placeOf(host) === OFFICE ? 'local' : 'other-network';
  }

  /** Call once mail has had time to travel. `before`: the window's status when `texts` were written. */
  checkMail(device: Device, before: PeerStatus, texts: readonly MessageId[]): void {
    const { name, screen } = device;
    const panel = this.panelOf(device);
    const tellsOfNumbers =
      panel.kind === 'led' || (panel.kind === 'mailed' && panel.numberedAt !== null);
    if ((screen?.status?.commit ?? 0) > before.commit && !tellsOfNumbers)
      this.#club.report(`mail: ${name} shows ${describePanel(panel)} beside new numbers`);
    const shown = new Set(textsOf(screen).map(({ id }) => id));
    if (!texts.every((id) => shown.has(id))) this.#club.report(`mail: ${name} lacks a text`);
  }

  /** `panel` is what the window showed when the message was written. */
  checkFinality({ name, screen }: Device, panel: PanelState, message: MessageId): void {
    const isFinal = textsOf(screen).some(({ id, seq }) => id === message && seq !== null);
    // Mail gets around a partition, so a text may then become final without a quorum here.
    if (isFinal === (panel.kind === 'led') || (isFinal && usesMailbox(screen?.status ?? null)))
      return;
    const fate = isFinal ? 'becomes final' : 'stays pending';
    this.#club.report(`quorum: ${name} shows ${describePanel(panel)}, but a text ${fate}`);
  }

  /** For a message whose receipt has had time to arrive. */
  checkTickIsShown({ name, screen }: Device, message: MessageId): void {
    const row = textsOf(screen).find(({ id }) => id === message);
    const tick = screen && row && this.#readings.tickOf(screen, row);
    if (tick !== 'delivered' && tick !== 'read')
      this.#club.report(`late: ${name} still shows “${row?.content.text}” as ${tick}`);
  }
}

/** `online`: the true statuses of the devices that the panel's device can reach, and its own. */
function* untruthsIn(panel: PanelState, online: readonly PeerStatus[]): Generator<string> {
  if (panel.kind !== 'led' && !('waitsFor' in panel)) return yield 'that has had time to end';
  const leader = online.find(({ id }) => id === panel.leader);
  const leads = leader?.role === 'leader' && leader.established === (panel.kind === 'led');
  if (panel.leader !== null && !leads) yield 'that device does not lead like this';
  const voters = online.filter(({ id }) => leader?.voterSets.flat().includes(id));
  if (leader !== undefined && panel.votes !== null && panel.votes.connected !== voters.length)
    yield `${voters.length} voters are online`;
  if (panel.kind !== 'led') {
    if (panel.why === 'absent' && online.some(({ key }) => panel.waitsFor.includes(key)))
      yield 'it waits for a device that is online';
    return;
  }
  const higher = online.map(({ id }) => id).filter((id) => id > panel.leader);
  if ('id' in panel.reason ? !higher.includes(panel.reason.id) : higher.length > 0)
    yield `the higher ids online are [${higher.join()}]`;
}

export function describePanel(panel: PanelState): string {
  const why = panel.kind === 'led' ? panel.reason.kind : 'why' in panel && panel.why;
  const votes = 'votes' in panel && panel.votes && `${panel.votes.connected} of ${panel.votes.all}`;
  return `“${[panel.kind, why, `leader ${panel.leader}`, votes].filter(Boolean).join(', ')}”`;
}
