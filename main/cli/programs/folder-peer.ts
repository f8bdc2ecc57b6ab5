/**
 * Reaches a data folder's peer for a subcommand: through the control socket if another process runs it, and otherwise by running it.
 * The other process may end at any moment, so every request must be safe to repeat.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PeerError } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { OUTCOME_UNKNOWN } from '../../peer/command-errors.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';
import {
  type ControlArguments,
  type ControlResponses,
  type ProgramRequest,
  queryControlSocket,
} from '../../platform/control-socket.ts';
import type { CommandLine } from '../options.ts';
import type { QuietPeer } from './quiet-peer.ts';

const RETRY_MS = 200;
/** How long a request waits by default for a peer that is starting, joining or stopping. */
export const PATIENCE_MS = 30_000;

export class FolderPeer {
  /** A request has ended without a clear answer, so it may have taken effect. */
  isInDoubt = false;
  readonly #options: CommandLine;
  #own: QuietPeer | null = null;

  private constructor(options: CommandLine) {
    this.#options = options;
  }

  /** A peer that was started for `use` is stopped after it. */
  static async with<Value>(
    options: CommandLine,
    use: (peer: FolderPeer) => Promise<Value>,
  ): Promise<Value> {
    const peer = new FolderPeer(options);
    try {
      return await use(peer);
    } finally {
      await peer.#own?.stop();
    }
  }

  /** Repeats the request until it is answered. `until` is by `performance.now()`. */
  async ask<Q extends ProgramRequest>(
    request: Q,
    argument: ControlArguments[Q],
    until = performance.now() + PATIENCE_MS,
  ): Promise<ControlResponses[Q]> {
    for (;;) {
      const answer = await this.#askOnce(request, argument);
      if (!answer.ok && answer.error.message === OUTCOME_UNKNOWN.message) this.isInDoubt = true;
      const mayPass = !answer.ok && ['NOT_READY', 'DATA_IN_USE'].includes(answer.error.code);
      if (!mayPass || performance.now() >= until) return answer as ControlResponses[Q];
      await sleep(RETRY_MS);
    }
  }

  async #askOnce<Q extends ProgramRequest>(
    request: Q,
    argument: ControlArguments[Q],
  ): Promise<Result<unknown, PeerError>> {
    if (this.#own === null) {
      const { data } = this.#options;
      const missing = missingFolderError(data);
      if (missing !== null) return err({ code: 'DISK', message: missing, fatal: true });
      const connection = { wasOpen: false };
      const answer = await queryControlSocket(data, request, argument, () => {
        connection.wasOpen = true;
      });
      if (answer.ok) return answer.value;
      this.isInDoubt ||= connection.wasOpen;
      const started = await (await import('./quiet-peer.ts')).startQuietPeer(this.#options);
      if (!started.ok) return started;
      this.#own = started.value;
    }
    const failure = this.#own.failure();
    return failure === null ? this.#own.handlers[request](argument as never) : err(failure);
  }
}

/** Running a peer on an empty folder would found a group. */
function missingFolderError(folder: string): string | null {
  try {
    statSync(join(folder, DATABASE_FILE));
    return null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES'
      ? `Only root and the user to whom ${folder} belongs can ask its peer.`
      : `${folder} has no peer's data. Let a peer join with that folder first.`;
  }
}
