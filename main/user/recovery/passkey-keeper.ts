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
import { download, newPasskey, upload, withEntry } from './passkey-file.ts';
import { makeRecoveryEntry } from './recovery-file-maker.ts';
import type { PasskeyFile, PasskeyState, RecoveryContext } from './recovery-file-store.ts';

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
    if (box === recoveryStore.head.passkeyFile?.box) return ok(null);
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
    const { recoveryStore, settingsStore } = this.#deps;
    const passkey = recoveryStore.head.passkeyFile?.passkey;
    if (passkey === undefined || newPasskey(output, passkey.origin).passkey.id !== passkey.id)
      return notReady(t.recovery.passkey.problems.another);
    return settingsStore.store.transactDurably(() => {
      recoveryStore.changePasskey({ isBackedUp, isBackupEligible });
      return null;
    });
  }

  async reconcile(all: readonly ActiveMembership[]): Promise<void> {
    const { homeServer, recoveryStore } = this.#deps;
    const file = recoveryStore.head.passkeyFile;
    const home = homeGroupIn(all, homeServer);
    // A backup has brought it into the app or onto a site, where it counts as another device's.
    if (homeServer === undefined) recoveryStore.change({ passkeyFile: undefined });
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

  /** Each group's step reads only that group's part of `file`. */
  async #follow(file: PasskeyFile, all: readonly ActiveMembership[]): Promise<void> {
    const { recoveryStore, settingsStore } = this.#deps;
    const passkey = (): PasskeyState => (recoveryStore.head.passkeyFile ?? file).passkey;
    for (const group of all) {
      const { origin, session, status } = group;
      const { entries, version } = passkey();
      const entry = entries[origin];
      if (entry !== undefined && status.progress === null) {
        const title = groupTitleOf(status) ?? entry.title;
        // The entries of a restored file get their relays once the group's notes are read.
        const isKnown = !this.#isRestoring(origin) && isCoverable(group) && admitsTo(file, group);
        const relays = entry.relays ?? (isKnown ? relayUrlsOf(status) : undefined);
        recoveryStore.changePasskey({
          entries: { ...entries, [origin]: { ...entry, title, relays } },
          version: version + Number(title !== entry.title),
        });
      }
      if (!this.#needsEntry(file, group)) continue;
      const made = await makeRecoveryEntry(group, this.#deps);
      if (made === null) continue;
      const invites = [...(file.groups[origin]?.invites ?? []), made.invite];
      const stayedOutAt = stayedOutAtOf(session.settings);
      settingsStore.store.batch(() => {
        recoveryStore.cover(file.box, origin, { invites, carriers: [], stayedOutAt });
        recoveryStore.changePasskey(
          withEntry(passkey(), file.box, made.entry, relayUrlsOf(status)),
        );
      });
    }
    const entries = Object.entries(passkey().entries);
    const kept = entries.filter(([origin, { invite }]) => this.#isInOrJoining(origin, invite));
    const version = passkey().version + entries.length - kept.length;
    recoveryStore.changePasskey({ entries: Object.fromEntries(kept), version });
  }

  #isRestoring(origin: string): boolean {
    const progress = this.#deps.recoveryStore.progressIn(origin);
    return progress?.isDone === false && progress.isRead !== true;
  }

  #needsEntry(file: PasskeyFile, group: ActiveMembership): boolean {
    const { origin, session, status } = group;
    if (file.withheld?.includes(session.ref) === true || status.progress !== null) return false;
    if (isRevokedIn(file, group) || !isCoverable(group)) return false;
    const entry = file.passkey.entries[origin];
    if (this.#isRestoring(origin)) return entry === undefined;
    if (entry === undefined || !admitsTo(file, group)) return true;
    // A link names the group's relays, and says whether the user stays out.
    const relays = relayUrlsOf(status);
    const wasOut = file.groups[origin]?.stayedOutAt !== undefined;
    const isOut = stayedOutAtOf(session.settings) !== undefined;
    return wasOut !== isOut || (relays.length > 0 && !isDeepEqual(relays, entry.relays ?? relays));
  }

  #isInOrJoining(origin: string, invite: string): boolean {
    const { manager, recoveryStore, settingsStore } = this.#deps;
    return (
      manager.membershipsIn(origin).length > 0 ||
      recoveryStore.progressIn(origin)?.isDone === false ||
      settingsStore.joins().some(({ inviteLink }) => inviteKeyOf(inviteLink ?? '') === invite)
    );
  }

  /** Null if the server is known to have the present version, or this device can't give it one. */
  #dueUpload(all: readonly ActiveMembership[]) {
    const { homeServer, recoveryStore } = this.#deps;
    const [file, home] = [recoveryStore.head.passkeyFile, homeGroupIn(all, homeServer)];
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
    const [{ passkey }, { recoveryStore, settingsStore }] = [file, this.#deps];
    // A version that has left the device must never get other content.
    const isSaved = await settingsStore.store.whenDurable();
    if (isSaved && passkey.readBack !== passkey.version)
      await upload(file, passkey, vouching, server.pass);
    const stored = await download(passkey);
    if (stored.ok && stored.value.version >= passkey.version) {
      if (stored.value.version > passkey.version)
        settingsStore.store.batch(() => this.#yieldToSuccessor(file, home));
      else recoveryStore.changePasskey({ readBack: passkey.version });
      this.#confirmed = wanted;
      return DONE;
    }
    if (stored.ok || stored.error === 'missing')
      recoveryStore.changePasskey({ readBack: undefined });
    return LATER;
  }

  #yieldToSuccessor({ box, groups, passkey }: PasskeyFile, home: ActiveMembership): void {
    const { recoveryStore } = this.#deps;
    for (const [origin, { since }] of Object.entries(passkey.entries)) {
      // The server may lack this entry. A group that only carries itself is not restorable, and so gets a note.
      if (since > (passkey.readBack ?? 0) && origin !== home.origin && groups[origin] !== undefined)
        recoveryStore.cover(box, origin, { ...groups[origin], carriers: [origin] });
    }
    recoveryStore.changePasskey({ entries: {}, isTakenOver: true });
  }
}
