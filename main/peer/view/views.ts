/**
 * The main thread's side of the views, which share one thread. It gives that thread the entries of the logs, and carries
 * questions and answers.
 */
import { type ViewPort, workers } from '#platform/workers';
import { assertNever } from '../../../shared/assert.ts';
import type { NodeError, PersonKey, Seq } from '../../../shared/model.ts';
import type { Deletion } from '../../../shared/view/changes.ts';
import type { Logger } from '../logger.ts';
import type {
  Answers,
  LogPart,
  Question,
  ViewChange,
  ViewReply,
  ViewRequest,
} from './view-messages.ts';

/** The conversation that a view shows, and the functions that hear from it. */
export interface ViewOptions {
  /** Data folder, which exists. */
  readonly folder: string;
  /** The group's id. */
  readonly group: Uint8Array;
  /** Author of one's own messages. */
  readonly self: PersonKey;
  /** The log was cut since this view was open: its rows may be of another history. */
  readonly isCut: boolean;
  /** Reads final entries from this number on. */
  readonly read: (from: Seq) => Promise<LogPart>;
  /** The first one comes by itself, with what the last run has left. */
  readonly onChange: (change: ViewChange) => void;
  /** The disk refuses; the view shows nothing more. */
  readonly onFailed: (error: NodeError) => void;
}

/** All views of the app. */
export class Views {
  readonly #log: Logger;
  readonly #port: ViewPort;
  readonly #open = new Map<number, ViewOptions>();
  readonly #answers = new Map<number, (answer: never) => void>();
  /** Counts views and questions together, so that each has a number of its own. */
  #numbers = 0;

  /** Starts the thread at once: it gets ready while the logs are being opened. */
  constructor(log: Logger) {
    this.#log = log;
    this.#port = workers.startViews();
    this.#port.listen((reply) => this.#onReply(reply));
  }

  /** Opens the view of a group, or begins one. */
  open(options: ViewOptions): View {
    this.#numbers += 1;
    const view = this.#numbers;
    this.#open.set(view, options);
    const { folder, group, isCut, self } = options;
    this.#post({ kind: 'open', view, folder, group, self, isCut });
    return {
      final: (upTo) => this.#post({ kind: 'final', view, upTo }),
      erase: (deletions) => this.#post({ kind: 'erase', view, deletions }),
      ask: (question) => this.#ask((token) => ({ kind: 'ask', view, token, question })),
      close: () => {
        this.#open.delete(view);
        return this.#ask((token) => ({ kind: 'close', view, token }));
      },
    };
  }

  /** Ends the thread. Close every view first: otherwise the next start reads again what it has read last. */
  async close(): Promise<void> {
    await this.#port.terminate();
  }

  #post(request: ViewRequest): void {
    const owned = request.kind === 'part' ? [request.packed.buffer as ArrayBuffer] : [];
    this.#port.post(request, owned);
  }

  #ask<Answer>(request: (token: number) => ViewRequest): Promise<Answer> {
    this.#numbers += 1;
    const token = this.#numbers;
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
    switch (reply.kind) {
      case 'wants':
        void this.#read(view, options, reply.from);
        return;
      case 'changed':
        options.onChange(reply.change);
        return;
      case 'rebuilds':
        this.#log.warn('view-rebuilt', { folder: options.folder, why: reply.why });
        return;
      case 'failed':
        options.onFailed(reply.error);
        return;
      default:
        assertNever(reply, 'reply');
    }
  }

  async #read(view: number, options: ViewOptions, from: Seq): Promise<void> {
    const part = await options.read(from);
    if (this.#open.has(view)) this.#post({ kind: 'part', view, ...part });
  }
}

/** One conversation as people see it. */
export interface View {
  /** Entries up to this number are final: the view reads what it lacks. */
  readonly final: (upTo: Seq) => void;
  /** Carries out signed deletions before they are final, as the log does. */
  readonly erase: (deletions: readonly Deletion[]) => void;
  readonly ask: <Kind extends Question['kind']>(
    question: Extract<Question, { readonly kind: Kind }>,
  ) => Promise<Answers[Kind]>;
  /** Resolves when the file is closed. Later questions have no answer. */
  readonly close: () => Promise<void>;
}
