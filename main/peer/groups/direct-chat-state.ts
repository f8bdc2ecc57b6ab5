/** What this device stores about a direct chat outside its log: the two colours, and whether the partner has left. */
import type { ChatColours, GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { devicesOf, selfOf } from '../../../shared/persons.ts';
import { isDeepEqual } from '../deep-equal.ts';
import type { SettingsStore } from './settings-store.ts';

interface DirectChatStateDeps {
  readonly store: SettingsStore;
  readonly onCardChanged: () => void;
  readonly onPartnerLeft: () => void;
}

export class DirectChatState {
  readonly #ref: GroupRef;
  readonly #deps: DirectChatStateDeps;
  /** Cached because the stored join that holds the colours may be removed first. */
  #colours: ChatColours | undefined;

  constructor(ref: GroupRef, deps: DirectChatStateDeps) {
    this.#ref = ref;
    this.#deps = deps;
  }

  /** Undefined unless the group is a direct chat. */
  get colours(): ChatColours | undefined {
    const { store } = this.#deps;
    this.#colours ??= (
      store.group(this.#ref) ?? store.joins().find(({ ref }) => ref === this.#ref)
    )?.colours;
    return this.#colours;
  }

  setColours(colours: ChatColours): void {
    const { onCardChanged, store } = this.#deps;
    const isNew = !isDeepEqual(colours, this.colours);
    const join = store.joins().find(({ ref }) => ref === this.#ref);
    this.#colours = colours;
    store.updateGroupLater(this.#ref, { colours });
    if (isNew && join !== undefined) store.rememberJoin({ ...join, colours });
    if (isNew) onCardChanged();
  }

  trackPartnerLeft(): void {
    const { onPartnerLeft, store } = this.#deps;
    store.updateGroupLater(this.#ref, { hasPartnerLeft: true });
    store.flush();
    onPartnerLeft();
  }

  /** Marks the partner as departed if a note has said so. The chat's own log may lack the departure. */
  withKnownDeparture(status: PeerStatus): PeerStatus {
    if (this.#deps.store.group(this.#ref)?.hasPartnerLeft !== true) return status;
    const own = devicesOf(selfOf(status), status.members);
    const members = status.members.map((member) =>
      own.includes(member) ? member : { ...member, departed: true as const },
    );
    return { ...status, members };
  }
}
