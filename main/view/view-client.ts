/**
 * The client of the view server, which all groups share. It feeds the server log entries, and forwards queries and
 * changes.
 */
import { type ViewWorkerPort, workers } from '#platform/workers';
import type { PeerError, Seq } from '../../shared/model.ts';
import { assertNever } from '../../shared/util/assert.ts';
import type { Deletion } from '../../shared/view/changes.ts';
import { createGuard, reportBug } from '../util/guard.ts';
import type { Logger } from '../util/logger.ts';
import type {
  ViewAnswers,
  LogChunk,
  ViewQuery,
  ViewUpdate,
  ViewReply,
  ViewRequest,
  ViewSource,
} from './view-messages.ts';

/** The conversation of a view, and its callbacks. */
export interface ViewOptions extends ViewSource {
  /** Reads final entries from this seq on. */
  readonly read: (from: Seq) => Promise<LogChunk>;
  /** The first change is emitted on opening, with the state that the last run left. */
  readonly onUpdate: (update: ViewUpdate) => void;
  /** The view has stopped after a disk error or a bug. */
  readonly onFailed: (error: PeerError) => void;
}

/** All views of the app. */
export class ViewClient {
  readonly #logger: Logger;
  readonly #port: ViewWorkerPort;
  readonly #open = new Map<number, ViewOptions>();
  readonly #answers = new Map<number, (answer: never) => void>();
  /** One counter for view numbers and request tokens. */
  #lastNumber = 0;

  /** Starts the server at once, so that it loads while the logs are being opened. */
  constructor(logger: Logger) {
    this.#logger = logger;
    this.#port = workers.startViews();
    this.#port.listen((reply) => this.#onReply(reply));
  }

  /** Opens or creates the view of a group. */
  open(options: ViewOptions): ViewHandle {
    this.#lastNumber += 1;
    const view = this.#lastNumber;
    this.#open.set(view, options);
    const { folder, holes, origin, wasTruncated, selfPerson } = options;
    this.#post({ kind: 'open', view, folder, origin, selfPerson, wasTruncated, holes });
    return {
      commitTo: (upTo) => this.#post({ kind: 'commit-to', view, upTo }),
      erase: (deletions) => this.#post({ kind: 'erase', view, deletions }),
      expire: () => this.#post({ kind: 'expire', view }),
      reread: () => this.#post({ kind: 'reread', view }),
      query: (query) => this.#ask((token) => ({ kind: 'query', view, token, query })),
      close: () => {
        this.#open.delete(view);
        return this.#ask((token) => ({ kind: 'close', view, token }));
      },
    };
  }

  /** Stops the server. Close every view first, or the next start has to reapply the uncommitted entries. */
  async close(): Promise<void> {
    await this.#port.terminate();
  }

  #post(request: ViewRequest): void {
    const transferList = request.kind === 'chunk' ? [request.packed.buffer as ArrayBuffer] : [];
    this.#port.post(request, transferList);
  }

  #ask<Answer>(request: (token: number) => ViewRequest): Promise<Answer> {
    this.#lastNumber += 1;
    const token = this.#lastNumber;
    return new Promise((resolve) => {
      this.#answers.set(token, resolve);
      this.#post(request(token));
    });
  }

  #onReply(reply: ViewReply): void {
    if (reply.kind === 'answered') {
      this.#answers.get(reply.token)?.(reply.answer as never);
      this.#answers.delete(reply.token);
      return;
    }
    const { view } = reply;
    const options = this.#open.get(view);
    if (options === undefined) return;
    const guard = createGuard(options.onFailed);
    switch (reply.kind) {
      case 'wants':
        guard(() => this.#read(view, options, reply.from));
        return;
      case 'changed':
        guard(() => options.onUpdate(reply.update));
        return;
      case 'rebuilds':
        this.#logger.warn('view-rebuilt', { folder: options.folder, why: reply.why });
        return;
      case 'failed':
        options.onFailed(reply.error);
        return;
      case 'bug':
        options.onFailed(reportBug(reply.bug));
        return;
      default:
        assertNever(reply, 'reply');
    }
  }

  async #read(view: number, options: ViewOptions, from: Seq): Promise<void> {
    const chunk = await options.read(from);
    if (this.#open.has(view)) this.#post({ kind: 'chunk', view, ...chunk });
  }
}

/** A handle to one open view. */
export interface ViewHandle {
  /** Advances the commit index; the view then reads the entries that it lacks. */
  readonly commitTo: (upTo: Seq) => void;
  /** Applies signed deletions before they are final, as the log store does. */
  readonly erase: (deletions: readonly Deletion[]) => void;
  /** Erases the messages that are due. */
  readonly expire: () => void;
  /** Empties the view, which then reads the log again. */
  readonly reread: () => void;
  readonly query: <Kind extends ViewQuery['kind']>(
    query: Extract<ViewQuery, { readonly kind: Kind }>,
  ) => Promise<ViewAnswers[Kind]>;
  /** Resolves when the file is closed. Later queries return empty results. */
  readonly close: () => Promise<void>;
}
