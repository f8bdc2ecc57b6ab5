/** The two colours of a direct chat. This device stores them outside the log, so that they are known before the chat opens. */
import type { ChatColours } from '../../../shared/ipc/contract.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { SessionContext } from '../session-context.ts';

export class DirectChatColours {
  readonly #context: SessionContext;
  /** Cached because the stored join that holds the colours may be removed first. */
  #colours: ChatColours | undefined;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  /** Known already while the chat is being joined, when it has no status yet. */
  get isDirectChat(): boolean {
    return this.colours !== undefined;
  }

  /** Undefined unless the group is a direct chat. */
  get colours(): ChatColours | undefined {
    const { ref, settings, store } = this.#context;
    this.#colours ??= (settings ?? store.join(ref))?.colours;
    return this.#colours;
  }

  setColours(colours: ChatColours): void {
    const { onCardChanged, store } = this.#context;
    const isNew = !isDeepEqual(colours, this.colours);
    const join = store.join(this.#context.ref);
    this.#colours = colours;
    this.#context.updateSettings({ colours });
    if (isNew && join !== null) store.saveJoin({ ...join, colours });
    if (isNew) onCardChanged();
  }
}
