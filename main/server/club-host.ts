/** What `--serve` adds to a headless peer: the stores, the forwarder and the health check as routes, and the group's set-up. */
import { crypto } from '#platform/crypto';
import { join } from 'node:path';
import type { TurnFinding } from '../../shared/diagnostics/findings.ts';
import { FORWARDER_PATH, relayUrlOf, type MoveRequest } from '../../shared/mailbox/club-server.ts';
import { isInviteUsable, APP_FOUNDER_ID } from '../../shared/model.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { must } from '../../shared/util/assert.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { servedGroupHashOf } from '../peer/network/pages/served-group.ts';
import type { PeerEvent } from '../peer/peer-event.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';
import { SERVER_FOLDER } from '../platform/server-folder.ts';
import { bytesOfHex, hexOf } from '../util/bytes.ts';
import type { Logger } from '../util/logger.ts';
import { coturnConfigOf } from './coturn-config.ts';
import { advanceFirstAdmin } from './first-admin.ts';
import { forwarderRoute } from './forwarder-route.ts';
import {
  newServerState,
  newTurnSecret,
  readServerState,
  saveServerState,
  type ServerState,
} from './server-state.ts';
import { type MailStores, openMailStores } from './stores/mail-stores.ts';
import { parseInvite } from '../peer/keys/invite.ts';
import { moveRoute, type MoveOutcome } from './move-route.ts';
import { RecoveryRoute } from './recovery-route.ts';
import { SWEEP_INTERVAL_MS } from './stores/limits.ts';
import { turnRoute } from './turn-route.ts';
import { StateWriter } from '../util/state-writer.ts';

/** How soon an expired link of the first admin is replaced. */
const RENEWAL_CHECK_MS = 60_000;

/** What the operator has to act on. */
export type ClubNotice =
  | { readonly kind: 'admin-invite'; readonly link: string; readonly until: number }
  | { readonly kind: 'needs-admin'; readonly name: string }
  | { readonly kind: 'server-removed' };

interface ClubHostOptions {
  /** The peer's data folder. */
  readonly data: string;
  readonly origin: string;
  /** That of `--invite`. */
  readonly inviteLink: string | null;
  readonly quotaBytes: number;
  readonly logger: Logger;
  readonly writer: StateWriter;
  readonly onNotice: (notice: ClubNotice) => void;
  /** The peer has to reopen, to join the group of {@link ClubHost.move}. */
  readonly onMove: () => void;
}

export class ClubHost {
  readonly routes: readonly PageRoute[];
  readonly relayUrl: string;
  readonly #options: ClubHostOptions;
  readonly #isNew: boolean;
  readonly #timer = setInterval(() => this.#setUpSoon(), RENEWAL_CHECK_MS).unref();
  readonly #recoveryRoute: RecoveryRoute;
  readonly #sweeps = setInterval(() => void this.#recoveryRoute.sweep(), SWEEP_INTERVAL_MS).unref();
  #state: ServerState;
  #stores: MailStores | null = null;
  #peer: Peer | null = null;
  /** The group's id before any fork, hex; null until the peer has founded or joined it. */
  #groupOrigin: string | null = null;
  /** Identifies the last notice, so that it is given once. */
  #lastNotice = '';
  #settingUp: Promise<void> = Promise.resolve();
  #isSetUpQueued = false;

  /** Writes nothing. The error is worded for the operator. */
  static create(options: ClubHostOptions): Result<ClubHost, string> {
    const stored = readServerState(folderOf(options));
    return stored.ok ? ok(new ClubHost(options, stored.value)) : stored;
  }

  private constructor(options: ClubHostOptions, stored: ServerState | null) {
    this.#options = options;
    this.#isNew = stored === null;
    this.#state = stored ?? newServerState();
    this.relayUrl = relayUrlOf({ origin: options.origin, pass: this.#state.pass });
    const storesRoute: PageRoute = {
      answer: (...request) => this.#stores?.route.answer(...request) === true,
      upgrade: (...request) => this.#stores?.route.upgrade(...request) === true,
    };
    this.#recoveryRoute = new RecoveryRoute({
      pass: this.#state.pass,
      store: () => this.#stores?.thread ?? null,
      invites: () => this.#peer?.devices ?? null,
    });
    this.routes = [
      storesRoute,
      forwarderRoute(),
      moveRoute((request) => this.decideMove(request)),
      this.#recoveryRoute,
      turnRoute(() => this.#state),
      this.#healthRoute(),
    ];
    // The admin needs the page to finish a move, or to let this server back into a group that it hosts.
    const link = this.move?.inviteLink ?? options.inviteLink;
    if (link !== null && (this.move !== undefined || hasRelay(link, this.relayUrl)))
      this.#groupOrigin = groupOriginIn(link);
  }

  /** Set once a group has moved to this server. */
  get move(): ServerState['move'] {
    return this.#state.move;
  }

  /**
   * The admin gives up her old server between the first request and the last. So a link that has once been accepted stays valid past its
   * expiry, and until this server has the group. A link has its invite's private key, so a matching key proves that the sender has the link.
   */
  decideMove({ adminLink, inviteLink }: MoveRequest): MoveOutcome {
    const parsed = parseInvite(adminLink);
    if (!parsed.ok) return 'malformed';
    const { key } = parsed.value.bearerInvite.invite;
    const { adminInvite, move: begun, moveInvite } = this.#state;
    if (
      key === moveInvite &&
      inviteLink !== undefined &&
      isSameInvite(inviteLink, begun?.inviteLink)
    )
      return 'accepted';
    if (this.#peer === null || this.#groupOrigin === null) return 'later';
    const isValid = key === moveInvite || (key === adminInvite && isUsable(this.#peer, key));
    if (!isValid || this.#peer.status().members.length > 1) return 'refused';
    this.#state = { ...this.#state, moveInvite: key };
    if (inviteLink === undefined) return this.#save() ? 'accepted' : 'later';
    const origin = groupOriginIn(inviteLink);
    const unusedGroup = begun?.unusedGroup ?? this.#groupOrigin;
    if (origin === null || origin === unusedGroup) return 'malformed';
    // Random, because the ids of the group's earlier servers stay taken.
    const id = crypto.randomInt(3 * APP_FOUNDER_ID, 1_000 * APP_FOUNDER_ID);
    const move = { unusedGroup, inviteLink, id };
    const before = this.#state;
    this.#state = { ...before, adminInvite: null, move };
    if (!this.#save()) {
      this.#state = before;
      return 'later';
    }
    this.#groupOrigin = origin;
    this.#peer = null;
    this.#options.onMove();
    return 'accepted';
  }

  /** Call once the data folder is locked, and before the peer starts. Idempotent. The error is worded for the operator. */
  async openStores(): Promise<Result<null, string>> {
    if (this.#stores !== null) return ok(null);
    const { logger, quotaBytes } = this.#options;
    const folder = folderOf(this.#options);
    // A failure ends the start, and with it the lock on the folder.
    const once = StateWriter.withoutRetries(logger);
    const saved = this.#isNew ? saveServerState(folder, () => this.#state, once) : ok(null);
    if (!saved.ok) return saved;
    const { pass } = this.#state;
    const stores = await openMailStores({ folder, pass, quotaBytes, logger });
    if (!stores.ok) return stores;
    this.#stores = stores.value;
    return ok(null);
  }

  /** Also holds the page back until its settings are known. */
  #healthRoute(): PageRoute {
    return {
      answer: ({ url }, response) => {
        const isReady = this.#groupOrigin !== null;
        if (isReady && url?.split('?')[0] !== '/healthz') return false;
        response
          .writeHead(isReady ? 200 : 503, { 'cache-control': 'no-store', connection: 'close' })
          .end(isReady ? 'ok\n' : 'This server has not joined its group yet.\n');
        return true;
      },
    };
  }

  readonly settings = (): Readonly<Record<string, string>> => ({
    forwarder: this.#options.origin + FORWARDER_PATH,
    'club-server': servedGroupHashOf(
      bytesOfHex(must(this.#groupOrigin, 'the page is held back until the group is known')),
    ),
  });

  /** The first call makes the secret, and from then on members get credentials. The error is worded for the operator. */
  coturnConfig(): Result<string, string> {
    const { origin, writer } = this.#options;
    const turnSecret = this.#state.turnSecret ?? newTurnSecret();
    this.#state = { ...this.#state, turnSecret };
    const saved = saveServerState(folderOf(this.#options), () => this.#state, writer);
    return saved.ok ? ok(coturnConfigOf(origin, turnSecret)) : saved;
  }

  async probeTurn(): Promise<TurnFinding> {
    const { turnSecret } = this.#state;
    if (turnSecret === undefined) return 'not-set-up';
    return (await import('./turn-probe.ts')).probeTurn(this.#options.origin, turnSecret);
  }

  usage(): ReturnType<MailStores['usage']> {
    return must(this.#stores, 'the stores open before the peer').usage();
  }

  onOpened(peer: Peer): void {
    this.#peer = peer;
    this.#setUpSoon();
  }

  onEvent(event: PeerEvent): void {
    if (event.kind === 'ready') this.#groupOrigin = event.origin;
    else if (event.kind === 'closed') this.#peer = null;
    else if (event.kind === 'status' || event.kind === 'final') this.#setUpSoon();
  }

  async close(): Promise<void> {
    for (const timer of [this.#timer, this.#sweeps]) clearInterval(timer);
    await this.#stores?.close();
  }

  #setUpSoon(): void {
    if (this.#isSetUpQueued) return;
    this.#isSetUpQueued = true;
    this.#settingUp = this.#settingUp.then(() => {
      this.#isSetUpQueued = false;
      return this.#peer === null ? undefined : this.#setUp(this.#peer);
    });
  }

  async #setUp(peer: Peer): Promise<void> {
    const status = peer.status();
    const self = selfMemberOf(status);
    if (self?.excluded === true) return this.#notify('removed', { kind: 'server-removed' });
    if (self === null || status.commit === 0 || status.progress !== null) return;
    const isChosen = status.mailbox?.relays.some(({ url }) => url === this.relayUrl) === true;
    if (!isChosen && self.admin !== true)
      this.#notify(self.key, { kind: 'needs-admin', name: self.name });
    if (!isChosen || self.admin !== true || !status.established || this.move !== undefined) return;
    const invite = await advanceFirstAdmin(peer, this.#state.adminInvite, Date.now());
    this.#storeAdminInvite(invite?.key ?? null);
    if (invite === null || invite.link === null || !isInviteUsable(invite, Date.now())) return;
    const link = `${this.#options.origin}/#${invite.link}`;
    this.#notify(invite.key, { kind: 'admin-invite', link, until: invite.until });
  }

  /** After a failure the key counts all the same, or each attempt would add an invite to the log. */
  #storeAdminInvite(adminInvite: string | null): void {
    if (adminInvite === this.#state.adminInvite) return;
    this.#state = { ...this.#state, adminInvite };
    this.#save();
  }

  #save(): boolean {
    return saveServerState(folderOf(this.#options), () => this.#state, this.#options.writer).ok;
  }

  #notify(id: string, notice: ClubNotice): void {
    if (id !== this.#lastNotice) this.#options.onNotice(notice);
    this.#lastNotice = id;
  }
}

function isUsable(peer: Peer, inviteKey: string): boolean {
  return peer.membership
    .invites()
    .some((each) => each.key === inviteKey && isInviteUsable(each, Date.now()));
}

/** The rest of a link changes with its group. */
function isSameInvite(link: string, other = ''): boolean {
  const [a, b] = [parseInvite(link), parseInvite(other)];
  return a.ok && b.ok && a.value.bearerInvite.invite.key === b.value.bearerInvite.invite.key;
}

function hasRelay(inviteLink: string, relayUrl: string): boolean {
  const parsed = parseInvite(inviteLink);
  return parsed.ok && parsed.value.relays?.includes(relayUrl) === true;
}

function groupOriginIn(inviteLink: string): string | null {
  const parsed = parseInvite(inviteLink);
  return parsed.ok ? hexOf(parsed.value.origin ?? parsed.value.groupId) : null;
}

function folderOf({ data }: ClubHostOptions): string {
  return join(data, SERVER_FOLDER);
}
