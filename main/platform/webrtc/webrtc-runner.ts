/** WebRTC outside the browser: starts webrtc-process.ts for the first peer connection, and stops it once all have closed. */
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { formatAddress } from '../../util/addresses.ts';
import type { Logger } from '../../util/logger.ts';
import {
  type WebRtcCommand,
  type WebRtcEvent,
  PeerConnections,
  type TurnServer,
  type WebRtcOptions,
} from '../../peer/network/webrtc/peer-connections.ts';

/** How often a process is checked for having no connections. */
const IDLE_MS = 60_000;

export interface WebRtcProcess {
  readonly post: (command: WebRtcCommand) => void;
  readonly kill: () => void;
}

/** `onExit` may be called more than once, but not from within this call. */
export type StartWebRtcProcess = (
  program: string,
  args: readonly string[],
  listener: { readonly onEvent: (event: WebRtcEvent) => void; readonly onExit: () => void },
) => WebRtcProcess;

/** A child that does not keep this process alive, and ends with it. */
export const forkWebRtcProcess: StartWebRtcProcess = (program, args, { onEvent, onExit }) => {
  const child = fork(program, args, {
    execArgv: [],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  child.on('message', onEvent).on('exit', onExit).on('error', onExit);
  child.unref();
  child.channel?.unref();
  return {
    post: (command) => void (child.connected && child.send(command)),
    kill: () => void child.kill('SIGKILL'),
  };
};

/** Answers WebRTC offers in a child process; null without `stunServers`. A crash or a missing addon closes the connections, and the next offer starts a new process. */
export function createWebRtcAnswerer(
  stunServers: readonly string[] | null,
  start: StartWebRtcProcess,
  logger: Logger,
): WebRtcOptions | null {
  if (stunServers === null) return null;
  let host: WebRtcProcess | null = null;
  const launch = (): WebRtcProcess => {
    const stop = (): void => {
      if (host !== started) return;
      host = null;
      clearInterval(idleCheck);
      started.kill();
      if (connections.size > 0) logger.warn('webrtc-process-ended', { lost: connections.size });
      connections.hostLost();
    };
    const started = start(programPath(), stunServers, {
      onEvent: (event) => connections.receive(event),
      onExit: stop,
    });
    const idleCheck = setInterval(() => connections.size === 0 && stop(), IDLE_MS).unref();
    return started;
  };
  const connections: PeerConnections = new PeerConnections((command) =>
    (host ??= launch()).post(command),
  );
  return { role: 'answerer', connections };
}

/** The description of an offer with this STUN and TURN server, from a process of its own. Null if that process fails. */
export function gatherCandidates(turn: TurnServer): Promise<string | null> {
  return new Promise((resolve) => {
    const stunServer = formatAddress({ host: turn.hostname, port: turn.port });
    const host = forkWebRtcProcess(programPath(), [stunServer], {
      onEvent: (event) => {
        resolve(event.kind === 'described' ? event.sdp : null);
        host.kill();
      },
      onExit: () => resolve(null),
    });
    host.post({ kind: 'offer', id: 0, turn });
  });
}

/** The entry file is beside this module: as source in development, and as a bundle in dist. */
function programPath(): string {
  const file = `./webrtc-process.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`;
  return fileURLToPath(new URL(file, import.meta.url));
}
