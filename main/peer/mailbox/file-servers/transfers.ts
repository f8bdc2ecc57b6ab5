/**
 * Carries what is too large for a letter, files and long histories, as sealed blobs on the group's file servers
 * (docs/file-servers.md). It runs the uploaders and downloaders, and reads and writes the letters' blob sections.
 */
import { files as fileSystem } from '#platform/files';
import { SMALL_FILE_BYTES_MAX } from '../../../../shared/files/chunks.ts';
import { type BlobSection, HAS_MAX } from '../../../../shared/mailbox/blob-section.ts';
import type { Letter } from '../../../../shared/mailbox/letter.ts';
import type { MessageId, PeerKey } from '../../../../shared/model.ts';
import { shortIdOf } from '../../../../shared/push/section.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../../shared/record/file-servers.ts';
import type { FileServerState, MailboxStatus } from '../../../../shared/status/mailbox.ts';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import { Alarm, wallNow } from '../../../util/clock.ts';
import type { Guard } from '../../../util/guard.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import type { SentFile } from '../../files/file-index.ts';
import type { FileServerPort, LocalFiles } from '../../files/file-server-port.ts';
import type { Relays } from '../../network/nostr-relays.ts';
import type { MailboxOptions } from '../../peer-options.ts';
import type { ServiceParts } from '../../services/parts.ts';
import { deviceStateIn } from '../blob-state.ts';
import { ageOf, type BlobContext } from './blob-context.ts';
import { BlobUploader } from './blob-uploader.ts';
import { BlossomClient } from './blossom-client.ts';
import { FileDownloader } from './file-downloader.ts';
import { FileUploader, type FileUploaderDeps } from './file-uploader.ts';
import { HistoryDownloader, type HistoryDownloaderDeps } from './history-downloader.ts';
import { HistoryUploader, type HistoryUploaderDeps } from './history-uploader.ts';
import { PartSpool } from './part-spool.ts';

/** Changes within this time are batched into one call of `#step`. */
const BATCH_MS = 50;
/** If a photo is on no file server after this long, a reduced picture is sent for it, since the sender's browser tab may close soon. */
const FIRST_COPY_MS = 3_000;

type BlobStatus = Pick<MailboxStatus, 'historyFraction' | 'isTransferring' | 'unposted'>;

export interface FileServerTransfersDeps
  extends
    Pick<FileUploaderDeps, 'history' | 'logger' | 'outbox' | 'topology' | 'mailStore'>,
    Pick<
      HistoryDownloaderDeps,
      'directories' | 'logEvidence' | 'group' | 'history' | 'mailedLog' | 'runner'
    >,
    Pick<HistoryUploaderDeps, 'composer' | 'erasures' | 'store'>,
    Pick<ServiceParts, 'directories' | 'files' | 'identity'> {
  readonly guard: Guard;
  readonly relays: Pick<Relays, 'uplink'>;
  readonly folder: string;
  readonly mailboxOptions: MailboxOptions | null;
  /** The status has changed, or a letter has become due. */
  readonly onChange: () => void;
}

export class FileServerTransfers implements FileServerPort {
  readonly #deps: FileServerTransfersDeps;
  readonly #context: BlobContext;
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.#step(false)));
  readonly #uploader: BlobUploader;
  readonly #spools: readonly [PartSpool, PartSpool];
  readonly #historyUploader: HistoryUploader;
  readonly #historyDownloader: HistoryDownloader;
  /** Null until the group's files are indexed. */
  #files: {
    readonly local: LocalFiles;
    readonly fileUploader: FileUploader;
    readonly fileDownloader: FileDownloader;
  } | null = null;
  readonly #attaching: Promise<void>;
  /** Each file's last reported `FileServerState` as JSON, by digest. */
  #reportedFileStates = new Map<string, string>();
  #reportedStatus = '';
  /** The files that this device had at the last step; null before the first. */
  #previousFiles: ReadonlySet<MessageId> | null = null;
  /**
   * `made` counts the calls of `announce`. `composed` and `posted` are how many of them the last composed and the last posted letter
   * cover.
   */
  readonly #announceCounts = { made: 0, composed: 0, posted: 0 };
  #hasReadMail = false;
  #isClosed = false;

  constructor(deps: FileServerTransfersDeps) {
    const { directories, folder, group, identity, logger, mailboxOptions, topology, mailStore } =
      deps;
    const { allowed = [], dial, isMetered } = mailboxOptions?.fileServers ?? {};
    this.#deps = deps;
    this.#context = {
      logger,
      topology,
      mailStore,
      client: new BlossomClient(allowed, identity.privateKey, () => topology.relays, {
        dial,
        uplink: deps.relays.uplink,
      }),
      directory: directories.blobPointers,
      self: group.self,
      announce: () => {
        this.#announceCounts.made++;
        // The mail state stores that a receipt is due, so the announcement is posted even after a restart.
        mailStore.requireReceipt('due');
      },
      deviceState: (key) => deviceStateIn(mailStore.data.blobs, key),
      isSelfPerson: (key) => group.isSelfPerson(key),
      isClosed: () => this.#isClosed,
      isTooCostly: (bytes) => bytes > SMALL_FILE_BYTES_MAX && isMetered?.(bytes) === true,
      wakeWithin: (ms) => this.#wakeWithin(ms),
    };
    this.#uploader = new BlobUploader(this.#context);
    const shared = { ...deps, ...this.#context, uploader: this.#uploader };
    const spoolIn = (name: string): PartSpool => new PartSpool(fileSystem.join(folder, name));
    this.#spools = [spoolIn('history-out'), spoolIn('history-in')];
    this.#historyUploader = new HistoryUploader({ ...shared, spool: this.#spools[0] });
    this.#historyDownloader = new HistoryDownloader({ ...shared, spool: this.#spools[1] });
    this.#attaching = deps.files.setMailer(this).then(async (local) => {
      if (local === null) return;
      const fileUploader = new FileUploader({ ...shared, files: local });
      await fileUploader.pruneUploads();
      this.#files = {
        local,
        fileUploader,
        fileDownloader: new FileDownloader({ ...shared, files: local }),
      };
      this.#wakeWithin(0);
    });
  }

  get status(): BlobStatus {
    return this.#statusWith(this.#files?.fileUploader.recent ?? []);
  }

  #statusWith(recent: readonly SentFile[]): BlobStatus {
    const { fraction } = this.#historyDownloader;
    return {
      unposted: this.#files?.fileUploader.unpostedAmong(recent) ?? 0,
      ...(fraction !== null && { historyFraction: fraction }),
      ...((this.#runningJobs.length > 0 || this.isSectionDue) && { isTransferring: true }),
    };
  }

  /** Whether the blob section has news that needs a letter, even if nothing else is due. */
  get isSectionDue(): boolean {
    const hasAny =
      this.#announceCounts.made > this.#announceCounts.posted ||
      this.#historyUploader.pointer !== null;
    return hasAny && this.#deps.topology.otherDevices.length > 0;
  }

  /** Call it after each batch of mail is applied. No transfer starts before the first call, because unread mail may make it unnecessary. */
  wake(): void {
    this.#hasReadMail = true;
    this.#wakeWithin(0);
  }

  /** Adds the blob section to a letter. `isForAll`: every device will get the letter. */
  addSection(letter: Letter, isForAll: boolean): Letter {
    const { topology, mailStore } = this.#deps;
    const recent =
      topology.fileServers.length === 0 ? [] : (this.#files?.fileUploader.recent ?? []);
    const blobs: BlobSection = {
      has: recent.slice(-HAS_MAX).map(({ message }) => shortIdOf(message)),
      wants: mailStore.data.blobs.wants,
      triedPointer: mailStore.data.blobs.triedPointer,
      pointer: isForAll ? this.#historyUploader.pointer : null,
    };
    this.#announceCounts.composed = isForAll
      ? this.#announceCounts.made
      : this.#announceCounts.posted;
    // Send the FILE_SERVERS record with a history pointer, because an old welcome that waits on a relay does not name the servers.
    const serverChoiceRecord =
      blobs.pointer === null ? [] : (topology.fileServerChoice?.record ?? []);
    return { ...letter, blobs, messages: letter.messages.concat(serverChoiceRecord) };
  }

  onPosted(letter: Letter): void {
    this.#announceCounts.posted = this.#announceCounts.composed;
    this.#historyUploader.onPosted(letter);
    this.#wakeWithin(0);
  }

  /** Applies a letter's blob section. `isNewest`: the letter is another member's, and no later letter of that member has been read. */
  onLetter(letter: Letter, isNewest: boolean): void {
    this.#historyDownloader.onLetter(letter);
    this.#historyUploader.onPointer(letter);
    if (!isNewest) return;
    this.#historyUploader.onReceipt(letter);
    const device = this.#context.deviceState(letter.sender.key);
    const { has = [], wants = [] } = letter.blobs ?? {};
    if (wants.some((id) => !device.wants.includes(id)) || ageOf(device.wantedAt) > HOUR_MS)
      device.wantedAt = wallNow();
    Object.assign(device, { isAble: letter.blobs !== undefined, wants });
    this.#trackHeld(letter.sender.key, has);
  }

  onHolder(digest: string, device: PeerKey): void {
    if (this.#deps.topology.fileServers.length === 0) return;
    const sent = this.#files?.local.index.sentWith(digest) ?? [];
    const ids = sent.map(({ message }) => shortIdOf(message));
    this.#trackHeld(device, ids);
    this.#wakeWithin(0);
  }

  /** Adds to the files that a device has received. A file stays listed even if the device has removed its copy since. */
  #trackHeld(key: PeerKey, ids: readonly number[]): void {
    const device = this.#context.deviceState(key);
    device.has = [...new Set([...device.has, ...ids])].slice(-HAS_MAX);
    this.#deps.mailStore.scheduleSave();
  }

  endBackoffs(): void {
    const { fileDownloader, fileUploader } = this.#files ?? {};
    const ofHistory = [this.#historyUploader, this.#historyDownloader];
    for (const part of [this.#uploader, fileUploader, fileDownloader, ...ofHistory])
      part?.jobs.endBackoffs();
  }

  onFileChanged(): void {
    this.#wakeWithin(0);
  }

  transferStateOf(digest: string): FileServerState | null {
    if (this.#files === null || this.#deps.topology.fileServers.length === 0) return null;
    const { fileDownloader, local, fileUploader } = this.#files;
    const sent = local.index.sentWith(digest);
    const file =
      sent.findLast(({ author, kind }) => author === this.#context.self && kind === 'attachment') ??
      sent[0];
    if (file === undefined || file.size === 0) return null;
    if (file.size > MAILED_FILE_BYTES_MAX) return { kind: 'too-large' };
    return local.blobs.presenceOf(digest)?.isWhole === true
      ? fileUploader.transferStateOf(file)
      : fileDownloader.transferStateOf(digest);
  }

  /** Resolves, within seconds, with whether every device can get this file of the user without a connection. */
  async reachesAllDevices(messageId: MessageId): Promise<boolean> {
    const { deviceState, topology } = this.#context;
    if (topology.otherDevices.some(({ member }) => deviceState(member.key).isAble !== true))
      return false;
    await waitAtMost(this.flush(), FIRST_COPY_MS);
    const mail = this.transferStateOf(this.#files?.local.index.sent.get(messageId)?.digest ?? '');
    return mail !== null && 'copies' in mail && (mail.copies > 0 || mail.kind === 'unneeded');
  }

  /** Runs the uploads and deletions that are due, and resolves with whether that may have made a letter due. The caller needs a timeout. */
  async flush(): Promise<boolean> {
    await this.#attaching;
    const { receipt } = this.#deps.mailStore.data;
    let hasWorked = false;
    for (this.#step(true); this.#runningUploads.length > 0; this.#step(true)) {
      await Promise.race(this.#runningUploads);
      hasWorked = true;
    }
    return hasWorked || this.isSectionDue || receipt !== this.#deps.mailStore.data.receipt;
  }

  close(): void {
    this.#isClosed = true;
    this.#alarm.clear();
    this.#context.client.close();
    void this.#deps.files.setMailer(null);
    for (const digest of this.#reportedFileStates.keys())
      this.#files?.local.onTransferStateChanged(digest);
  }

  /** Call it after {@link close} when this device stops using the mailbox. A spooled history would keep deleted texts. */
  async clearSpools(): Promise<void> {
    await Promise.all(this.#runningJobs);
    await Promise.allSettled(this.#spools.map((spool) => spool.clear()));
  }

  get #runningUploads(): readonly Promise<void>[] {
    return [this.#uploader, this.#historyUploader, this.#files?.fileUploader].flatMap(
      (uploader) => uploader?.jobs.running ?? [],
    );
  }

  get #runningJobs(): readonly Promise<void>[] {
    return [
      ...this.#runningUploads,
      ...this.#historyDownloader.jobs.running,
      ...(this.#files?.fileDownloader.jobs.running ?? []),
    ];
  }

  #wakeWithin(ms: number): void {
    // No timer runs for a group that has never had file servers.
    if (!this.#isClosed && this.#deps.topology.fileServerChoice !== null)
      this.#alarm.within(Math.max(ms, BATCH_MS));
  }

  #step(isFlushing: boolean): void {
    if (this.#isClosed || !this.#hasReadMail || this.#deps.topology.fileServerChoice === null)
      return;
    const recent = this.#files?.fileUploader.step() ?? [];
    this.#files?.fileDownloader.step();
    this.#historyUploader.step(isFlushing);
    this.#historyDownloader.step();
    this.#uploader.step();
    this.#reportFiles(recent);
    this.#alarm.within(HOUR_MS);
    const status = JSON.stringify([
      this.#statusWith(recent),
      this.isSectionDue,
      this.#previousFiles?.size,
      this.#deps.mailStore.data.blobs.wants,
    ]);
    if (status !== this.#reportedStatus) this.#deps.onChange();
    this.#reportedStatus = status;
  }

  /** Reports changed transfer states to the UI, and makes a receipt due to tell the other members of files that have arrived. */
  #reportFiles(recent: readonly SentFile[]): void {
    if (this.#files === null) return;
    const { local, fileUploader } = this.#files;
    const { self } = this.#context;
    const ownFiles = recent.filter(({ author }) => author === self);
    const hasArrived = ({ author, message }: SentFile): boolean =>
      author !== self && this.#previousFiles?.has(message) === false;
    if (recent.some(hasArrived)) this.#deps.mailStore.requireReceipt('due');
    this.#previousFiles = new Set(recent.map(({ message }) => message));
    for (const file of ownFiles)
      if (fileUploader.isDelivered(file)) local.holders.markDelivered(file.digest);
    const before = this.#reportedFileStates;
    this.#reportedFileStates = new Map();
    const ownDigests = [...ownFiles, ...fileUploader.oversized].map(({ digest }) => digest);
    for (const digest of [...ownDigests, ...local.exchange.wanted]) {
      const mail = this.transferStateOf(digest);
      this.#reportedFileStates.set(digest, JSON.stringify(mail));
      if (JSON.stringify(mail) !== (before.get(digest) ?? 'null'))
        local.onTransferStateChanged(digest);
    }
  }
}
