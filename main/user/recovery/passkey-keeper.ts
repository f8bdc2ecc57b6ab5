/**
 * Keeps a passkey's file on the club server equal to the user's groups. Each step follows from the `RecoveryFileStore`, the groups and the stored
 * version, so a kill at any moment is made up for at the next start. The server deletes a file once its invite is revoked.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { clubServersIn } from '../../../shared/mailbox/club-server.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import { groupTitleOf } from '../../groups/group-title.ts';
import { x25519PublicKeyOf } from '../../peer/sealing/note-sealer.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import { inviteKeyOf } from '../devices/device-note.ts';
import { admitsTo, homeGroupIn, isCoverable, isRevokedIn } from './coverage.ts';
import { type Attempt, DONE, LATER } from '../jobs/attempt.ts';
import { download, newPasskey, putEntry, upload } from './passkey-file.ts';
import { makeRecoveryEntry } from './recovery-file-maker.ts';
import type { PasskeyFile, RecoveryContext } from './recovery-file-store.ts';

export class PasskeyKeeper {
  readonly #deps: RecoveryContext;
  /** What the last download since the start has confirmed. A restored or replaced server may have lost what an earlier run saw. */
  #confirmed: unknown = null;

  constructor(deps: RecoveryContext) {
    this.#deps = deps;
  }

  /** Stores the intent. A device keeps one passkey's file, so this ends its earlier one. Those of the user's other devices stay. */
  async begin(
    { isBackedUp, isBackupEligible, output }: Args<'setUpPasskey'>,
    all: readonly ActiveMembership[],
  ): Promise<Result<null, PeerError>> {
    const { homeServer, recoveryStore } = this.#deps;
    if (homeServer === undefined || homeGroupIn(all, homeServer) === undefined)
      return notReady(t.recovery.passkey.problems.noClub);
    const { passkey, secret } = newPasskey(output, homeServer.origin);
    const box = x25519PublicKeyOf(bytesOfHex(secret));
    if (box === recoveryStore.data.passkeyFile?.box) return ok(null);
    const file = { madeAt: wallNow(), box, groups: {} };
    return recoveryStore.replacePasskey({
      ...file,
      passkey: { ...passkey, isBackedUp, isBackupEligible },
    });
  }

  /** The same output also proves that the keychain still has the passkey: earlier versions let a second one replace it. */
  async check({
    isBackedUp,
    isBackupEligible,
    output,
  }: Args<'checkPasskey'>): Promise<Result<null, PeerError>> {
    const { recoveryStore } = this.#deps;
    const passkey = recoveryStore.data.passkeyFile?.passkey;
    if (passkey === undefined || newPasskey(output, passkey.origin).passkey.id !== passkey.id)
      return notReady(t.recovery.passkey.problems.another);
    return recoveryStore.transactDurably(() => {
      passkey.isBackupEligible = isBackupEligible;
      passkey.isBackedUp = isBackedUp;
      return null;
    });
  }

  async reconcile(all: readonly ActiveMembership[]): Promise<void> {
    const { homeServer, recoveryStore } = this.#deps;
    const file = recoveryStore.data.passkeyFile;
    const home = homeGroupIn(all, homeServer);
    // A backup has brought it into the app or onto a site, where it counts as another device's.
    if (homeServer === undefined) recoveryStore.data.passkeyFile = undefined;
    // Without the server's group this device may have been retired, and the file be its successor's.
    if (file !== undefined && home !== undefined) {
      const hasMoved = file.passkey.origin !== homeServer?.origin;
      if (hasMoved || isRevokedIn(file, home)) await recoveryStore.replacePasskey(undefined);
      else if (file.passkey.isTakenOver !== true) {
        await this.#follow(file, all);
        if (this.#dueUpload(all) !== null) this.#deps.jobs.add({ kind: 'passkey-upload' });
      }
    }
  }

  async #follow(file: PasskeyFile, all: readonly ActiveMembership[]): Promise<void> {
    const { passkey } = file;
    for (const group of all) {
      const { origin, session, status } = group;
      const [entry, title] = [passkey.entries[origin], groupTitleOf(status)];
      if (
        entry !== undefined &&
        title !== null &&
        title !== entry.title &&
        status.progress === null
      ) {
        entry.title = title;
        passkey.version += 1;
      }
      if (!this.#needsEntry(file, group)) continue;
      const made = await makeRecoveryEntry(group, this.#deps);
      if (made === null) continue;
      const invites = [...(file.groups[origin]?.invites ?? []), made.invite];
      file.groups[origin] = { invites, carriers: [], stayedOutAt: stayedOutAtOf(session.settings) };
      putEntry(passkey, file.box, made.entry, relayUrlsOf(status));
      this.#deps.recoveryStore.save();
    }
    for (const [origin, { invite }] of Object.entries(passkey.entries)) {
      if (this.#isInOrJoining(origin, invite)) continue;
      delete passkey.entries[origin];
      passkey.version += 1;
    }
  }

  #needsEntry(file: PasskeyFile, group: ActiveMembership): boolean {
    const { origin, session, status } = group;
    if (file.withheld?.includes(session.ref) === true || status.progress !== null) return false;
    if (isRevokedIn(file, group) || !isCoverable(group)) return false;
    const entry = file.passkey.entries[origin];
    const progress = this.#deps.recoveryStore.data.restoring?.groups[origin];
    if (progress?.isDone === false && progress.isRead !== true) return entry === undefined;
    if (entry === undefined || !admitsTo(file, group)) return true;
    // A link names the group's relays, and says whether the user stays out.
    const relays = relayUrlsOf(status);
    entry.relays ??= [...relays];
    const wasOut = file.groups[origin]?.stayedOutAt !== undefined;
    const isOut = stayedOutAtOf(session.settings) !== undefined;
    return wasOut !== isOut || (relays.length > 0 && !isDeepEqual(relays, entry.relays));
  }

  #isInOrJoining(origin: string, invite: string): boolean {
    const { manager, recoveryStore, settingsStore } = this.#deps;
    return (
      manager.membershipsIn(origin).length > 0 ||
      recoveryStore.data.restoring?.groups[origin]?.isDone === false ||
      settingsStore.joins().some(({ inviteLink }) => inviteKeyOf(inviteLink ?? '') === invite)
    );
  }

  /** Null if the server is known to have the present version, or this device can't give it one. */
  #dueUpload(all: readonly ActiveMembership[]) {
    const { homeServer, recoveryStore } = this.#deps;
    const [file, home] = [recoveryStore.data.passkeyFile, homeGroupIn(all, homeServer)];
    if (file === undefined || home === undefined || file.passkey.isTakenOver === true) return null;
    const { passkey } = file;
    const vouching = passkey.entries[home.origin];
    const server = clubServersIn(relayUrlsOf(home.status)).find(
      ({ origin }) => origin === passkey.origin,
    );
    if (vouching === undefined || server === undefined) return null;
    const wanted = [passkey.id, passkey.version, server.pass];
    return isDeepEqual(wanted, this.#confirmed) ? null : { file, home, server, vouching, wanted };
  }

  /** The first attempt may reach the server before the invite's record does. */
  async upload(all: readonly ActiveMembership[]): Promise<Attempt> {
    const due = this.#dueUpload(all);
    if (due === null) return DONE;
    const { file, home, server, vouching, wanted } = due;
    const { passkey } = file;
    // A version that has left the device must never get other content.
    const isSaved = await this.#deps.recoveryStore.whenDurable();
    if (isSaved && passkey.readBack !== passkey.version)
      await upload(file, passkey, vouching, server.pass);
    const stored = await download(passkey);
    if (stored.ok && stored.value.version >= passkey.version) {
      if (stored.value.version > passkey.version) this.#yieldToSuccessor(file, home);
      else passkey.readBack = passkey.version;
      this.#confirmed = wanted;
      return DONE;
    }
    if (stored.ok || stored.error === 'missing') passkey.readBack = undefined;
    return LATER;
  }

  #yieldToSuccessor({ groups, passkey }: PasskeyFile, home: ActiveMembership): void {
    for (const [origin, { since }] of Object.entries(passkey.entries)) {
      // The server may lack this entry. A group that only carries itself is not restorable, and so gets a note.
      if (since > (passkey.readBack ?? 0) && origin !== home.origin && groups[origin] !== undefined)
        groups[origin].carriers = [origin];
    }
    Object.assign(passkey, { entries: {}, isTakenOver: true });
  }
}
