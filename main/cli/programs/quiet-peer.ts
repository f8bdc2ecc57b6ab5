/** Runs a data folder's peer for the duration of one command. It prints nothing and asks for no vote. Import it dynamically. */
import type { Server } from 'node:net';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { serveControlSocket } from '../../platform/control-socket.ts';
import { createLogger } from '../../platform/logger.ts';
import { openMdnsDiscovery } from '../../platform/mdns/discovery.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { controlHandlersOf } from '../control-handlers.ts';
import { HeadlessPeer } from '../headless-peer.ts';
import { mailboxOptionsOf } from '../mailbox-options.ts';
import type { CommandLine } from '../options.ts';
import { BufferedStdout } from '../output.ts';
import { becomeOwnerOf } from './folder-owner.ts';
import { featuresOfRole, isLearnerRole, roleOf } from './program-file.ts';
import { ProgramHost } from './program-host.ts';

export interface QuietPeer {
  readonly handlers: ProgramHost['handlers'];
  /** The error that has ended the peer; null while it runs. */
  readonly failure: () => PeerError | null;
  readonly stop: () => Promise<void>;
}

const ignore = (): void => undefined;

/** Fails with `DATA_IN_USE` if another process has the folder. */
export async function startQuietPeer(options: CommandLine): Promise<Result<QuietPeer, PeerError>> {
  const { data: folder } = options;
  becomeOwnerOf(folder);
  const logger = createLogger({ level: options.logLevel ?? 'silent' });
  const writer = new StateWriter(logger);
  const programs = new ProgramHost({ folder, logger, writer, damage: { report: ignore } });
  const role = roleOf(options);
  const nearby = options.findsNearby ? openMdnsDiscovery(logger) : null;
  let controlSocket: Server | null = null;
  let failure: PeerError | null = null;
  let onOpened = ignore;
  const opened = new Promise<void>((resolve) => {
    onOpened = resolve;
  });
  const headless = new HeadlessPeer({
    options,
    output: new BufferedStdout(process.stdout, ignore),
    input: null,
    logger,
    writer,
    services: {
      nearby,
      mailbox: mailboxOptionsOf(options, logger),
      features: featuresOfRole(role),
      asksForNoVote: isLearnerRole(role) ? 'always' : 'this-run',
    },
    onEvent: (event) => programs.onEvent(event),
    onOpened: (peer) => {
      programs.onOpened(peer, role);
      controlSocket?.close();
      const handlers = controlHandlersOf(peer, null, null, programs);
      controlSocket = serveControlSocket(folder, handlers, logger);
      onOpened();
    },
  });
  const showError = (error: PeerError): void => {
    if (error.fatal) failure = error;
  };
  const ended = headless.run({
    show: (event) => (event.kind === 'error' ? showError(event.error) : undefined),
    showError,
    showFinal: ignore,
    showInviteRequest: ignore,
    showSaved: ignore,
    handleLine: ignore,
  });
  const stop = async (): Promise<void> => {
    // Closing removes the socket's file, which is another process's once the lock is free.
    controlSocket?.close();
    headless.quit();
    await ended;
    nearby?.close();
  };
  const peer: QuietPeer = { handlers: programs.handlers, failure: () => failure, stop };
  await Promise.race([opened, ended]);
  const error = peer.failure();
  if (error === null) return ok(peer);
  await stop();
  return err(error);
}
