/** A club server, wired as main/cli.ts does for `--serve`. Its relay and file server are the ones in memory. */
import { rmSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { copyGroup } from '../../main/backup/snapshot.ts';
import { HeadlessPeer } from '../../main/cli/headless-peer.ts';
import { parseCommandLine } from '../../main/cli/options.ts';
import { BufferedStdout } from '../../main/cli/output.ts';
import { createClub } from '../../main/cli/serve.ts';
import type { PeerEvent } from '../../main/peer/peer-event.ts';
import { pinDatabase } from '../../main/peer/storage/sqlite-log-store.ts';
import type { Logger } from '../../main/util/logger.ts';
import { LIMITATION } from '../../shared/features.ts';
import { clubServersIn, MOVE_PATH, type MoveRequest } from '../../shared/mailbox/club-server.ts';
import type { MessageId } from '../../shared/model.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { must } from '../../shared/util/assert.ts';
import { advance, drive } from '../host/clock.ts';
import { crash, replaceFolder } from '../host/folders.ts';
import { memoryTransport } from '../host/transport.ts';
import {
  blobs,
  downOrigins,
  fakeServices,
  realRoutes,
  recoveryStore,
  relayAt,
  routes,
  SERVER_HOST,
  SERVER_ORIGIN,
  SERVER_RELAY,
  setServerPass,
} from './services.ts';
import { MOVE_STATUS } from '../../main/server/move-route.ts';
import { RecoveryRoute } from '../../main/server/recovery-route.ts';
import { ok } from '../../shared/util/result.ts';
import { StateWriter } from '../../main/util/state-writer.ts';

export const SERVER_NAME = 'Server';
const START_MS = 5_000;

const nothing = (): void => undefined;

export class Server {
  /** The link for the first admin, as printed. */
  adminLink: string | null = null;
  /** Every record that it has ever held. */
  readonly held = new Set<MessageId>();
  /** The endpoint of each push that it has sent. */
  readonly pushed: string[] = [];
  readonly folder: string;
  readonly #logger: Logger;
  #run: { readonly headless: HeadlessPeer; readonly exited: Promise<void> } | null = null;
  #origin: string | null = null;
  #isKilled = false;
  #restoreStores: (() => void) | null = null;

  constructor(folder: string, logger: Logger) {
    this.folder = folder;
    this.#logger = logger;
  }

  get isUp(): boolean {
    return this.#run !== null;
  }

  get status(): PeerStatus | null {
    return this.#run?.headless.peer()?.status() ?? null;
  }

  /** The id of its group before any fork, hex. */
  get origin(): string | null {
    return this.#origin;
  }

  async start(): Promise<void> {
    if (this.isUp) return;
    const logger = this.#logger;
    const parsed = parseCommandLine(['--data', this.folder, '--serve', SERVER_ORIGIN]);
    if (!parsed.ok || typeof parsed.value === 'string') throw new Error('bad server options');
    const options = parsed.value;
    const writer = new StateWriter(logger);
    const club = createClub(options, must(options.serve, 'it serves'), logger, {
      writer,
      onMove: (): void => headless.restart(),
      print: (line) => {
        if (line.startsWith(`${SERVER_ORIGIN}/#`))
          this.adminLink = line.slice(line.indexOf('#') + 1);
      },
    });
    if (!club.ok) throw new Error(club.error);
    const { host, peerOptions } = club.value;
    routes.set(
      SERVER_ORIGIN + MOVE_PATH,
      (body) => MOVE_STATUS[host.decideMove(JSON.parse(body) as MoveRequest)],
    );
    const { pass } = must(clubServersIn([host.relayUrl])[0], 'the relay has a pass');
    const invites = () => headless.peer()?.devices ?? null;
    realRoutes.set(SERVER_ORIGIN, new RecoveryRoute({ pass, store: recoveryStore, invites }));
    host.openStores = () => Promise.resolve(ok(null));
    setServerPass(host.relayUrl);
    const isKilled = (): boolean => this.#isKilled;
    const headless: HeadlessPeer = new HeadlessPeer({
      writer,
      options,
      output: new BufferedStdout(new PassThrough(), nothing),
      input: null,
      logger,
      overrides: () => ({
        features: 1 << LIMITATION.oneGroup,
        ...peerOptions(),
        ...fakeServices(this.pushed, isKilled),
        createTransport: () => memoryTransport({ host: SERVER_HOST, isKilled }, () => this.#origin),
      }),
      onEvent: (event) => {
        this.#track(event);
        host.onEvent(event);
      },
      onOpened: (peer) => host.onOpened(peer),
    });
    this.#isKilled = false;
    setStoresUp(true);
    const running = headless.run({
      show: nothing,
      showError: (error) => this.#track({ kind: 'error', error }),
      showFinal: nothing,
      showInviteRequest: nothing,
      handleLine: nothing,
    });
    const exited = running.then((code) => {
      this.#run = null;
      setStoresUp(false);
      if (code !== 0) throw new Error(`the server has exited with code ${code}`);
      return host.close();
    });
    this.#run = { headless, exited };
    await advance(START_MS);
  }

  async stop(): Promise<void> {
    if (this.#run === null) return;
    this.#run.headless.quit();
    await drive(this.#run.exited);
  }

  kill(): Promise<void> {
    this.#isKilled = true;
    setStoresUp(false);
    return crash(this.folder, () => this.stop());
  }

  /** As `lockstep backup` does, whether the server runs or not. */
  async backUp(): Promise<void> {
    rmSync(`${this.folder}.backup`, { recursive: true, force: true });
    await drive(copyGroup(this.folder, `${this.folder}.backup`, () => pinDatabase(this.folder)));
    const { events } = relayAt(SERVER_RELAY);
    const saved = { events: [...events], blobs: [...blobs] };
    this.#restoreStores = () => {
      events.splice(0, events.length, ...saved.events);
      // A club on a server uses no other file server.
      blobs.clear();
      for (const [url, blob] of saved.blobs) blobs.set(url, blob);
    };
  }

  /** Follows docs/server.md. */
  async restore(): Promise<void> {
    await this.stop();
    replaceFolder(this.folder, `${this.folder}.backup`);
    must(this.#restoreStores, 'there is a backup')();
    await this.start();
  }

  /** The machine is lost without a backup, and a new one gets its name. */
  async startAfresh(): Promise<void> {
    await this.kill();
    rmSync(this.folder, { recursive: true });
    relayAt(SERVER_RELAY).lose();
    blobs.clear();
    await this.start();
  }

  #track(event: PeerEvent): void {
    if (event.kind === 'ready') this.#origin = event.origin;
    if (event.kind === 'error') this.#logger.warn(event.error.code, { why: event.error.message });
    if (event.kind === 'pending') this.held.add(event.message.id);
    if (event.kind === 'final') for (const { id } of event.entries) this.held.add(id);
  }
}

function setStoresUp(isUp: boolean): void {
  if (isUp) {
    relayAt(SERVER_RELAY).isGone = false;
    downOrigins.delete(SERVER_ORIGIN);
  } else {
    relayAt(SERVER_RELAY).disappear();
    downOrigins.add(SERVER_ORIGIN);
  }
}
