/** Carries out backups, restores and outages, and tracks what they may cost. */
import { rmSync } from 'node:fs';
import { completeRestore } from '../../main/backup/complete-restore.ts';
import { restoreBackupFile } from '../../main/backup/restore-backup.ts';
import { WORDS } from '../../main/backup/testing/roots.ts';
import { writeBackupFile } from '../../main/backup/write-backup.ts';
import { RETENTION_MS } from '../../shared/mailbox/state.ts';
import { soleVoterOf } from '../../shared/succession.ts';
import { assertNever, must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import type { Result } from '../../shared/util/result.ts';
import type { Club, Device } from './club.ts';
import type { CopyEvent, RelayEvent, ServerEvent } from './events.ts';
import { drive } from '../host/clock.ts';
import { replaceFolder } from '../host/folders.ts';
import { hasUdp, moveTo, newHome, OFFICE } from '../host/networks.ts';
import { relayAt, RELAYS, SERVER_RELAY } from './services.ts';

export async function applyToFolder(
  club: Club,
  device: Device,
  kind: CopyEvent['kind'],
): Promise<void> {
  const copy = `${device.folder}.copy`;
  const backup = { root: device.folder, file: `${device.folder}.backup`, words: WORDS };
  if (kind === 'copy-folder' || kind === 'back-up') club.restores.trackBackup(device, club.active);
  if (kind === 'copy-folder') return replaceFolder(copy, device.folder);
  if (kind === 'back-up') return expectDone(await drive(writeBackupFile(backup)));
  if (kind === 'restore-folder') replaceFolder(device.folder, copy);
  else {
    rmSync(device.folder, { recursive: true });
    expectDone(await restoreBackupFile(backup));
    completeRestore(device.folder, device.logger);
  }
  const status = device.screen?.status;
  if (status && soleVoterOf(status) === status.key)
    club.restores.trackRestore(device, club.devices.values());
  const others = club.active.filter((other) => other !== device);
  for (const written of club.texts) {
    written.dueAt.delete(device);
    const isInMail = club.isMailReliable && Date.now() - written.at < RETENTION_MS;
    if (written.from === device && !isInMail && !others.some(({ seen }) => seen.has(written.text)))
      written.mayBeLost = true;
  }
  device.numbers.clear();
  device.shownAsGone.clear();
  device.stage = 'new';
}

function expectDone(outcome: Result<unknown, object>): void {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.error));
}

export function applyToServer(club: Club, { does }: ServerEvent): Promise<void> {
  if (does === 'start') return club.startServer();
  const server = must(club.server, 'the club has a server');
  if (does !== 'back-up') trackFailure(club, SERVER_RELAY);
  switch (does) {
    case 'stop':
      return server.stop();
    case 'crash':
      return server.kill();
    case 'back-up':
      club.restores.trackBackup('server', club.active);
      return server.backUp();
    case 'restore':
      club.restores.trackRestore('server', club.devices.values());
      return server.restore();
    default:
      return assertNever(does, 'server event');
  }
}

export function applyToRelay(club: Club, { does, index }: RelayEvent): void {
  const relay = relayAt(RELAYS[index]);
  trackFailure(club, relay.url);
  if (does === 'stop') relay.disappear();
  else relay.lose();
}

export function carry({ host }: Device, to: 'office' | 'home' | 'hotel'): void {
  moveTo(host, to === 'office' ? OFFICE : newHome(to === 'hotel' ? { blocksUdp: true } : {}));
}

/** Moves the wall clock of all open apps during `visit`, and keeps that of the relays true. */
export async function withWrongClock(days: number, visit: () => Promise<void>): Promise<void> {
  const trueNow = Date.now.bind(Date);
  const setOffset = (ms: number): void => {
    Date.now = () => trueNow() + ms;
    for (const url of RELAYS) relayAt(url).faults.clockOffsetMs = -ms;
  };
  setOffset(days * DAY_MS);
  await visit().finally(() => setOffset(0));
}

function trackFailure(club: Club, relay: string): void {
  club.failedRelays.add(relay);
  if (!club.isMailReliable) for (const { dueAt } of club.texts) dueAt.clear();
}

export async function endOutages(club: Club): Promise<void> {
  for (const url of RELAYS) relayAt(url).isGone = false;
  for (const device of club.devices.values()) if (!hasUdp(device.host)) carry(device, 'home');
  await club.server?.start();
}
