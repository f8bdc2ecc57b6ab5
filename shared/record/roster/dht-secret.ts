/** The directory of the records that give the members new DHT keys once a device is out (main/peer/reach/README.md). */
import type { PeerKey, Seq } from '../../model.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import { votersIn } from '../../protocol/wire/entry-codec.ts';
import { UNNAMED_PROTOCOL } from '../../protocol-number.ts';
import type { ValueOf } from '../declaration.ts';
import { payloadOf, type SignatureCheck } from '../payload.ts';
import { DHT_SECRET, FEATURES } from '../record-types.ts';
import { recordTypeOf, valueIn } from '../record.ts';
import type { InviteState } from './roster-state.ts';
import type { Roster } from './roster.ts';

export type DhtSecret = ValueOf<typeof DHT_SECRET>;

type Exits = Pick<Roster, 'isFinalMember' | 'lastFinalExit'>;

/** Only final secrets count, so all peers have them in one order. */
export class DhtSecretDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #secrets: DhtSecret[] = [];
  /** The devices that a voter set lists with an address, which only builds with a permanent DHT key write. */
  readonly #listedWithAddress = new Set<PeerKey>();
  /** When each device first announced a build whose links have their own keys. */
  readonly #linkKeysSince = new Map<PeerKey, number>();

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Oldest first. */
  get secrets(): readonly DhtSecret[] {
    return this.#secrets;
  }

  /** The removal, retirement or departure that no secret follows yet. */
  unansweredExit({ lastFinalExit: exit }: Exits): Message | null {
    return exit?.id === this.#secrets.at(-1)?.after ? null : exit;
  }

  /** Call in log order. A secret that was written before the last exit is void: the device that is out may have got it. */
  applyFinal(entry: Message & { readonly seq: Seq }, roster: Exits): boolean {
    if (recordTypeOf(entry.body) !== DHT_SECRET) return this.applyPending(entry);
    const written = valueIn(DHT_SECRET, entry.body);
    if (written === null || written.after !== this.unansweredExit(roster)?.id) return false;
    if (!roster.isFinalMember(entry.author) || !this.#hasValidSignature(entry)) return false;
    this.#secrets.push(written);
    return true;
  }

  applyPending(message: Message): boolean {
    const { author, body, sentAt } = message;
    if (recordTypeOf(body) !== FEATURES || this.#linkKeysSince.has(author)) return false;
    const payload = payloadOf(body);
    const hasLinkKeys = payload.kind === 'features' && payload.protocol > UNNAMED_PROTOCOL;
    if (hasLinkKeys && this.#hasValidSignature(message)) this.#linkKeysSince.set(author, sentAt);
    return false;
  }

  trackVoters(entry: Entry): void {
    for (const { address, key } of votersIn(entry))
      if (address !== '') this.#listedWithAddress.add(key);
  }

  /** Whether the invite's link may be from an earlier build, and name the permanent DHT key of `device`. */
  mayNamePermanentKey({ madeAt, maker }: InviteState, device: PeerKey): boolean {
    const since = this.#linkKeysSince.get(maker) ?? Infinity;
    return this.#listedWithAddress.has(device) && madeAt !== undefined && madeAt < since;
  }
}
