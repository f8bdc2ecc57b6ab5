/** What this device knows of the user's recovery file. Except during a restore it holds nothing that opens a group. */
import type { PeerError } from '../../../shared/model.ts';
import type { Inferred } from '../../../shared/util/inferred.ts';
import type { Result } from '../../../shared/util/result.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import * as v from 'valibot';

/** Older unconfirmed files stay valid, but are no longer kept up to date. */
const UNCONFIRMED_MAX = 4;

const covered = v.object({
  /** The keys of this group's recovery invites that the file contains, or that its key can decrypt from notes. */
  invites: v.array(v.string()),
  /** The groups that carry the note with the newest invite; none if the file itself has it. */
  carriers: v.array(v.string()),
  /** That of the newest note's entry. */
  stayedOutAt: v.optional(v.number()),
});

const file = v.object({
  madeAt: v.number(),
  /** The recovery file's X25519 public key, hex. */
  box: v.string(),
  /** By group id. */
  groups: v.record(v.string(), covered),
  /** The refs of the groups that were here before a restore. The file may be a stranger's, so these groups are never added to it. */
  withheld: v.optional(v.array(v.string())),
});

const storedEntry = v.object({
  /** A recovery note, base64. */
  sealed: v.string(),
  /** Outside `sealed`, so that a new name needs no new invite. */
  title: v.string(),
  /** The key of its invite, and that invite's voucher for the file. */
  invite: v.string(),
  voucher: v.string(),
  /** The first version of the file that has it. */
  since: v.number(),
  /** The group's relays when the link was made. */
  relays: v.optional(v.array(v.string())),
});

/** See passkey-file.ts. The id and the keys are hex. */
const passkey = v.object({
  /** That of the club server. A passkey works under no other host name. */
  origin: v.string(),
  id: v.string(),
  sealingKey: v.string(),
  signingKey: v.string(),
  /** By group id. */
  entries: v.record(v.string(), storedEntry),
  /** Raised with each change of `entries`. */
  version: v.number(),
  /** The version that the server has returned last. */
  readBack: v.optional(v.number()),
  /** A device that was restored later writes the file. This one adds its groups by notes, as to any recovery file. */
  isTakenOver: v.optional(v.boolean()),
  /** WebAuthn's flag BE, which never changes. Earlier versions did not store it. */
  isBackupEligible: v.optional(v.boolean()),
  /** WebAuthn's flag BS at the last use: the keychain has a copy off this device. Earlier versions did not store it. */
  isBackedUp: v.optional(v.boolean()),
});

const passkeyFile = v.object({ ...file.entries, passkey });

const progress = v.object({
  title: v.string(),
  /** The key of the invite that was found last. */
  invite: v.string(),
  /** Those that were found before it. A group that the user has left and joined again has several, and only one of them admits. */
  earlierInvites: v.optional(v.array(v.string())),
  /** The group's notes for the file are applied. */
  isRead: v.optional(v.boolean()),
  isDone: v.boolean(),
});

const restoring = v.object({
  since: v.number(),
  /** The file's X25519 private key, hex. It is kept until every group's notes have been read. */
  secret: v.string(),
  retires: v.boolean(),
  /** The file's own groups begin in the local network: the user may have chosen to stay out since it was made. */
  beginsLocally: v.optional(v.boolean()),
  /** By group id. */
  groups: v.record(v.string(), progress),
});

const schema = v.object({
  file: v.nullable(file),
  /** Newer files, oldest first, that the user may have saved but has not confirmed. They work like `file`. */
  unconfirmed: v.optional(v.array(file)),
  /** The keys of all files that have been in `unconfirmed`. One that was dropped is never taken up again. */
  seenBoxes: v.optional(v.array(v.string())),
  passkeyFile: v.optional(passkeyFile),
  restoring: v.nullable(restoring),
  /** The titles of the groups that have refused the file, until the user dismisses the notice. */
  refused: v.array(v.string()),
  isOfferDismissed: v.boolean(),
  /** Written by earlier versions, for all groups. */
  isSoleAdminDismissed: v.optional(v.boolean()),
  /** The refs of the groups in which the user has dismissed the question to the only admin. */
  staysSoleAdmin: v.optional(v.array(v.string())),
  /** This data folder began as a copy of another device's, and its installation id has since been renewed. */
  isCopy: v.optional(v.boolean()),
  /** Replaces `file.withheld` after this state was found damaged: the refs of all groups that this device had at that time. */
  withheld: v.optional(v.array(v.string())),
});

export type KnownRecoveryFile = Inferred<typeof file>;
export type PasskeyState = Inferred<typeof passkey>;
export type PasskeyFile = Inferred<typeof passkeyFile>;
export type GroupProgress = Inferred<typeof progress>;
export type RestoreInProgress = Inferred<typeof restoring>;
type RecoveryState = Inferred<typeof schema>;

/** The club server that a page came from. */
export interface HomeServer {
  readonly origin: string;
  /** Whether the server is a member of the group with this id. */
  readonly isOwnGroup: (origin: string) => boolean;
}

/** What the parts of the recovery service share. */
export interface RecoveryContext extends ServiceDeps {
  readonly devices: Pick<LazyDeviceService, 'load' | 'loaded' | 'tryLoad'>;
  /** Called when `recoveryBoxesOf` has other answers. */
  readonly onBoxesChanged: () => void;
  /** Without one, there are no passkeys. */
  readonly homeServer?: HomeServer | undefined;
  readonly recoveryStore: RecoveryFileStore;
}

/** A damaged store is replaced by one without a recovery file, so no group is added to any file. */
export class RecoveryFileStore extends SplitTable<RecoveryState> {
  readonly #jobs: ServiceDeps['jobs'];

  constructor({ jobs, settingsStore }: ServiceDeps) {
    const empty = { file: null, restoring: null, refused: [], isOfferDismissed: false };
    const failSafe = (): RecoveryState => ({ ...empty, withheld: settingsStore.refs() });
    super(settingsStore.store, { name: 'recovery', schema, split: {}, empty, failSafe });
    this.#jobs = jobs;
  }

  /** All files that this device keeps up to date. */
  get files(): readonly KnownRecoveryFile[] {
    const { file, passkeyFile, unconfirmed = [] } = this.head;
    return [file ?? [], passkeyFile ?? [], unconfirmed].flat();
  }

  /** `box` is the file's public key. */
  fileWith(box: string): KnownRecoveryFile | undefined {
    return this.files.find((known) => known.box === box);
  }

  addUnconfirmed(made: KnownRecoveryFile): void {
    const { seenBoxes = [], unconfirmed = [] } = this.head;
    this.change({
      unconfirmed: [...unconfirmed, made].slice(-UNCONFIRMED_MAX),
      seenBoxes: [...seenBoxes, made.box],
    });
  }

  /** Stores how the file with the public key `box` opens a group. */
  cover(box: string, origin: string, entry: Inferred<typeof covered>): void {
    const edit = <File extends KnownRecoveryFile>(known: File): File =>
      known.box === box ? { ...known, groups: { ...known.groups, [origin]: entry } } : known;
    const { file, passkeyFile, unconfirmed } = this.head;
    this.change({
      file: file && edit(file),
      passkeyFile: passkeyFile && edit(passkeyFile),
      unconfirmed: unconfirmed?.map(edit),
    });
  }

  changePasskey(fields: Partial<PasskeyState>): void {
    const { passkeyFile: known } = this.head;
    if (known) this.change({ passkeyFile: { ...known, passkey: { ...known.passkey, ...fields } } });
  }

  progressIn(origin: string): GroupProgress | undefined {
    return this.head.restoring?.groups[origin];
  }

  changeProgress(origin: string, fields: Partial<GroupProgress>): void {
    const { restoring } = this.head;
    if (restoring === null) return;
    const next = { title: '', invite: '', isDone: false, ...restoring.groups[origin], ...fields };
    this.change({ restoring: { ...restoring, groups: { ...restoring.groups, [origin]: next } } });
  }

  /** The refs of the groups that a restored file must not get. */
  get withheld(): readonly string[] {
    const { head } = this;
    return (head.file ?? head.passkeyFile ?? head).withheld ?? [];
  }

  /** Ends the present passkey, in one transaction. */
  replacePasskey(next: PasskeyFile | undefined): Promise<Result<null, PeerError>> {
    return this.store.transactDurably(() => {
      this.setPasskey(next);
      return null;
    });
  }

  /** Like {@link replacePasskey}, within the caller's transaction. */
  setPasskey(next: PasskeyFile | undefined): void {
    const { passkeyFile: last } = this.head;
    if (last !== undefined && last.box !== next?.box)
      for (const [group, { invites }] of Object.entries(last.groups))
        this.#jobs.add({ kind: 'revocation', group, invites: [...invites] });
    this.change({ passkeyFile: next });
  }
}
