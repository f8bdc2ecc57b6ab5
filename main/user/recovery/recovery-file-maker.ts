/** Makes recovery files, and leaves recovery notes for the groups that the user has joined since the current file was made. */
import { t } from '../../../shared/i18n/texts.ts';
import { type NewRecoveryFile, RECOVERY_GROUPS_MAX } from '../../../shared/ipc/recovery.ts';
import type { PeerError } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { x25519PublicKeyOf } from '../../peer/sealing/note-sealer.ts';
import { hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { notReady } from '../../groups/error-text.ts';
import { groupTitleOf } from '../../groups/group-title.ts';
import { rankedForDelivery, type ActiveMembership } from '../common/active-membership.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import {
  holdsInvite,
  isCoverable,
  revokeRecoveryInvites,
  revokeUnknownInvites,
} from './coverage.ts';
import { writeFileNote } from './forgotten-files.ts';
import { createRecoveryWords, type RecoveryEntry, sealRecoveryFile } from './recovery-file.ts';
import { sealRecoveryNote } from './recovery-note.ts';
import type { KnownRecoveryFile, RecoveryContext } from './recovery-file-store.ts';

/** The recovery note for a group that is newer than the file is written to at most this many other groups. */
const CARRIERS_MAX = 3;

export class RecoveryFileMaker {
  readonly #deps: RecoveryContext;
  /** The file that was made last, until the user confirms or discards it. */
  #draft: KnownRecoveryFile | null = null;

  constructor(deps: RecoveryContext) {
    this.#deps = deps;
  }

  /** Makes a file, which is valid from now on. Earlier files stay valid until {@link confirmSaved} is called. */
  async make(all: readonly ActiveMembership[]): Promise<Result<NewRecoveryFile, PeerError>> {
    const { recoveryStore, settingsStore } = this.#deps;
    const secret = secureRandomBytes(KEY_BYTES);
    const madeAt = wallNow();
    let draft: KnownRecoveryFile = { madeAt, box: x25519PublicKeyOf(secret), groups: {} };
    const groups: RecoveryEntry[] = [];
    for (const group of all.filter(isCoverable)) {
      const made =
        groups.length < RECOVERY_GROUPS_MAX ? await makeRecoveryEntry(group, this.#deps) : null;
      if (made === null) continue;
      const covered = { invites: [made.invite], carriers: [] };
      draft = { ...draft, groups: { ...draft.groups, [group.origin]: covered } };
      groups.push(made.entry);
      await writeFileNote(group, draft, made.invite);
    }
    if (groups.length === 0) return notReady(t.recovery.nothingToOpen);
    const words = createRecoveryWords();
    const content = { madeAt, secret: hexOf(secret), groups };
    const text = await sealRecoveryFile(content, words, t.recovery.heading);
    recoveryStore.addUnconfirmed(draft);
    this.#draft = draft;
    await settingsStore.store.whenDurable();
    return ok({ text, words, opens: groups.map(({ title }) => title) });
  }

  /** Called once the user has saved the new file. Revokes all other files, except that of this device's passkey. */
  async confirmSaved(all: readonly ActiveMembership[]): Promise<void> {
    const file = this.#takeDraft();
    if (file === null) return;
    this.#deps.recoveryStore.change({ file, unconfirmed: [] });
    await revokeUnknownInvites(all, this.#deps.recoveryStore.files);
  }

  /** Revokes the new file. Call it only if that can't have left the app. */
  async discard(all: readonly ActiveMembership[]): Promise<void> {
    const draft = this.#takeDraft();
    if (draft === null) return;
    for (const group of all)
      await revokeRecoveryInvites(group, (key) => holdsInvite(draft, group.origin, key));
    const { recoveryStore } = this.#deps;
    const unconfirmed = recoveryStore.head.unconfirmed?.filter(({ box }) => box !== draft.box);
    recoveryStore.change({ unconfirmed });
  }

  /** With the groups that have been added to it since. */
  #takeDraft(): KnownRecoveryFile | null {
    const draft = this.#draft;
    this.#draft = null;
    return draft && (this.#deps.recoveryStore.fileWith(draft.box) ?? draft);
  }

  /** Adds the later group `newer` to the recovery file, by a note with an invite in some of the groups that the file already covers. */
  async addGroup(
    file: KnownRecoveryFile,
    newer: ActiveMembership,
    covered: readonly ActiveMembership[],
  ): Promise<void> {
    const isInFile = ({ origin }: ActiveMembership): number =>
      Number(file.groups[origin]?.carriers.length === 0);
    const carriers = rankedForDelivery(covered)
      .toSorted((a, b) => isInFile(b) - isInFile(a))
      .slice(0, CARRIERS_MAX);
    const made = carriers.length === 0 ? null : await makeRecoveryEntry(newer, this.#deps);
    if (made === null) return;
    const note = sealRecoveryNote(made.entry, file.box);
    const stored: string[] = [];
    for (const { origin, peer } of carriers) {
      if ((await peer.notes.write('recovery', note, { to: [], boxes: [file.box] })).ok)
        stored.push(origin);
    }
    if (stored.length === 0) return revokeRecoveryInvites(newer, (key) => key === made.invite);
    const invites = [...(file.groups[newer.origin]?.invites ?? []), made.invite];
    const { stayedOutAt } = made.entry;
    this.#deps.recoveryStore.cover(file.box, newer.origin, {
      invites,
      carriers: stored,
      stayedOutAt,
    });
  }
}

export async function makeRecoveryEntry(
  { session, origin, peer, status }: ActiveMembership,
  { devices }: RecoveryContext,
): Promise<{ readonly invite: string; readonly entry: RecoveryEntry } | null> {
  const made = await peer.devices.makeInvite({ kind: 'recovery' });
  if (!made.ok) return null;
  const title = groupTitleOf(status) || session.card().name;
  const name = selfMemberOf(status)?.name ?? '';
  const { key, link } = made.value;
  const offeredBy = [...(devices.loaded?.offeredBy(session.ref) ?? [])];
  const stayedOutAt = stayedOutAtOf(session.settings);
  return { invite: key, entry: { group: origin, title, name, link, offeredBy, stayedOutAt } };
}
