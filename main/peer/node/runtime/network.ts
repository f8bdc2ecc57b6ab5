/** The links of one peer: where it listens, how it answers their questions, and what it does with their news. */
import { FEATURE, OWN_FEATURES } from '../../../../shared/features.ts';
import {
  letsIn,
  type NodeError,
  type PeerKey,
  type Reachability,
} from '../../../../shared/model.ts';
import type { Presence } from '../../../../shared/protocol/presence.ts';
import type { Clocks } from '../../../../shared/view/written-at.ts';
import { type Epoch, EPOCH_ZERO, type Member } from '../../../../shared/protocol/types.ts';
import { must } from '../../../../shared/assert.ts';
import { ok, type Result } from '../../../../shared/result.ts';
import type { Group } from '../../keys/group-id.ts';
import type { Transport, Listening } from '../../network/transport.ts';
import { createDhtTransport } from '../../../platform/network/dht-transport.ts';
import { combineTransports } from '../../network/combined-transport.ts';
import { createConnections } from '../../network/connection-manager.ts';
import type { ConnectionHandlers, Connections } from '../../network/connections.ts';
import { createTlsTransport } from '../../../platform/network/tls-transport.ts';
import { incomplete } from '../../../platform/sqlite/addon-error.ts';
import { ClockSkew, inviteIsOverFor, wrongClock } from './clock-skew.ts';
import { monotonicNow, wallNow } from '../../clock.ts';
import { takeMessage } from './incoming.ts';
import type { Parts } from '../parts.ts';
import { DEFAULT_HOST } from '../peer-options.ts';
import { refusalFor, unreachable } from './refusals.ts';
import { join } from '../start.ts';

/** How often it is asked who is no newcomer any more, milliseconds. There may be many. */
const COUNT_MS = 5_000;

export class PeerNetwork {
  readonly #peer: Parts;
  readonly #clocks = new ClockSkew();
  #countedAt = 0;
  /** This user's invites that were reported as expired by another member's clock. */
  readonly #reportedInvites = new Set<PeerKey>();
  #links: Connections | null = null;
  #listening: Listening | null = null;
  #anywhere: Reachability;
  /** Nobody has been invited yet, and other computers are kept out: `opensLate` in the options. */
  #isShut = false;
  #opening: Promise<void> = Promise.resolve();
  #stopAnnouncing = (): void => undefined;

  constructor(peer: Parts) {
    this.#peer = peer;
    this.#anywhere = peer.facts.now.anywhere ? 'seeking' : 'off';
  }

  /** Null until this peer listens. */
  get links(): Connections | null {
    return this.#links;
  }

  get listening(): Listening | null {
    return this.#listening;
  }

  /** Whether people elsewhere can reach this peer. */
  get anywhere(): Reachability {
    return this.#anywhere;
  }

  /** This peer as others see it in lists of voters. */
  get member(): Member {
    const { facts, identity } = this.#peer;
    const { name, selfId } = facts.now;
    return { id: selfId, key: identity.publicKey, name, address: this.#listening?.address ?? '' };
  }

  /** What is known of the clocks of others, and of this one. */
  get clocks(): Clocks {
    return this.#clocks.all(this.#peer.identity.publicKey, wallNow());
  }

  /** Tells others the time again if somebody has set this computer's clock, and compares it with those of new members. */
  lookAtClock(): void {
    if (this.#clocks.hasJumped(wallNow(), monotonicNow())) {
      this.#links?.sendPresence({ kind: 'clock', at: wallNow() });
    }
    if (monotonicNow() - this.#countedAt >= COUNT_MS) this.compareClocks();
  }

  /** Warns if this computer's clock looks wrong, or spoils an invite of this user. */
  compareClocks(): void {
    this.#countedAt = monotonicNow();
    this.#tellWrongClock(this.#clocks.count(this.#peer.isNewcomer));
  }

  #tellWrongClock(behindMs: number | null): void {
    if (behindMs !== null) this.#peer.tell({ kind: 'error', error: wrongClock(behindMs) });
    this.#tellExpiredInvites();
  }

  /** Members judge an invite by their own clocks. Each invite is reported once. */
  #tellExpiredInvites(): void {
    const fastest = this.#clocks.fastest();
    if (fastest === null) return;
    const { door, isSelf, status, tell } = this.#peer;
    const [now, { aheadMs, who }] = [wallNow(), fastest];
    const expired = [...(door()?.roster.invites.values() ?? [])].filter(
      (one) => isSelf(one.maker) && letsIn(one, now) && !letsIn(one, now + aheadMs),
    );
    if (expired.every(({ key }) => this.#reportedInvites.has(key))) return;
    const member = status().members.find(({ key }) => key === who);
    if (member === undefined || member.removed === true) return;
    for (const { key } of expired) this.#reportedInvites.add(key);
    tell({ kind: 'error', error: inviteIsOverFor(member.name, aheadMs) });
  }

  /** Listens; on a free port if one was asked for and the folder's is taken. */
  async listen(): Promise<Result<null, NodeError>> {
    const { door, facts, options } = this.#peer;
    const { entrants, invites } = door()?.roster ?? {};
    const isAlone = entrants?.size === 1 && invites?.size === 0;
    this.#isShut = options.opensLate === true && isAlone && !facts.now.anywhere;
    return this.#listenOnFree(options.port === 0);
  }

  /** Lets other computers in, if this peer has waited with that. */
  async openUp(): Promise<void> {
    if (this.#isShut) {
      this.#isShut = false;
      this.#opening = this.#open();
    }
    await this.#opening;
  }

  /** Listens anew. Nobody has an invite that names the port, so any other one does if it is taken. */
  async #open(): Promise<void> {
    const { facts, fail, group } = this.#peer;
    const shut = this.#links;
    this.#links = null;
    await shut?.close();
    const listening = await this.#listenOnFree(true);
    if (!listening.ok) {
      fail(listening.error);
      return;
    }
    const { address, port } = must(this.#listening, 'it listens');
    await facts.keep({ port });
    this.#onMoved(address);
    this.seekNearby(must(group(), 'only a member invites').id, port);
  }

  async #listenOnFree(isAnyPort: boolean): Promise<Result<null, NodeError>> {
    const { port } = this.#peer.facts.now;
    const listening = await this.#listenOn(port);
    const isAnother = isAnyPort && port !== 0;
    if (listening.ok || !isAnother || listening.error.code !== 'PORT_IN_USE') return listening;
    return this.#listenOn(0);
  }

  async #listenOn(port: number): Promise<Result<null, NodeError>> {
    const links = this.#makeLinks(port);
    const listening = await links.listen();
    if (!listening.ok) return listening;
    this.#links = links;
    // The folder keeps where this peer listens when others are invited.
    this.#listening = { ...listening.value, host: this.#peer.facts.now.host };
    return ok(null);
  }

  /** Looks for members in the same network. They hear of this peer, unless `port` is null. */
  seekNearby(group: Uint8Array, port: number | null): void {
    this.#stopAnnouncing();
    if (this.#isShut) return;
    const { nearby } = this.#peer.options;
    const found = (place: string): void => this.#links?.addSeed(place);
    this.#stopAnnouncing = nearby?.seek({ group, port, found }) ?? ((): void => undefined);
  }

  async close(): Promise<void> {
    this.#stopAnnouncing();
    await this.#links?.close();
  }

  #makeLinks(port: number): Connections {
    const {
      checked,
      core,
      door,
      facts,
      files,
      identity,
      isNewcomer,
      nonce,
      options,
      ownGroup,
      status,
    } = this.#peer;
    const { name, selfId } = facts.now;
    const host = this.#isShut ? DEFAULT_HOST : facts.now.host;
    const links = createConnections(
      {
        self: { id: selfId, name, identity },
        nonce,
        group: ownGroup.group,
        keys: () => ownGroup.keys(),
        credentials: (knock) => ownGroup.credentials(knock),
        secret: () => ownGroup.secret,
        goneOnFrom: (group) => door()?.goneOnFrom(group) ?? null,
        judge: (arrival) => ownGroup.judge(arrival),
        belongs: (arrival) => ownGroup.belongs(arrival),
        promised: () => this.promised,
        admit: (peer) => refusalFor(peer, core.known),
        hasVote: (who) => status().members.some(({ key, voter }) => voter && key === who),
        isNewcomer,
        mayReach: (member, to) => core.replica?.mayHear(member, to) !== false,
        host,
        port,
        dialOverrides: checked.dial,
        handlers: this.#handlers(),
        features: options.features ?? OWN_FEATURES,
        frames: new Map([[FEATURE.files, files.takeFrame]]),
        log: options.log,
      },
      this.#makeCarrier(),
    );
    for (const seed of checked.seeds) links.addSeed(seed);
    return links;
  }

  #makeCarrier(): Transport {
    const near = createTlsTransport();
    const { checked, facts, group, identity, options } = this.#peer;
    if (!facts.now.anywhere) return near;
    const { bootstrap = null } = options;
    const sought = (): Uint8Array | null => group()?.id ?? checked.invite?.group ?? null;
    const { privateKey } = identity;
    return combineTransports(near, createDhtTransport({ privateKey, bootstrap, group: sought }));
  }

  /** What this peer has promised for good. */
  get promised(): Epoch {
    const { core, store } = this.#peer;
    const stored = store.stored.durable?.promised ?? EPOCH_ZERO;
    return core.replica?.inspect().durablePromised ?? stored;
  }

  #handlers(): ConnectionHandlers {
    const { core, facts, files, options, people, refusals, store, tell } = this.#peer;
    return {
      groupLearned: (group: Group) => void join(this.#peer, group),
      connected: (peer, features) => {
        people.linkUp(peer, features);
        files.linkUp(peer);
        core.input({ kind: 'link-up', peer });
        this.#links?.sendPresence({ kind: 'clock', at: wallNow() }, peer.id);
        const seq = options.presence?.readTo() ?? 0;
        if (seq > 0) this.#links?.sendPresence({ kind: 'has-read', seq }, peer.id);
      },
      disconnected: (peer, refused) => {
        const who = people.linkDown(peer);
        files.linkDown(peer);
        if (who !== null) this.#clocks.forget(who);
        core.input({ kind: 'link-down', peer, refused });
      },
      bytes: (from) => core.input({ kind: 'bytes', from }),
      message: (from, message, key) => takeMessage(this.#peer, { from, message, key }),
      presence: (who, presence) => this.#takePresence(who, presence),
      refused: (refused) => {
        if (!people.hearRefusal(refused)) refusals.take(refused);
      },
      found: (isFound, missing) => this.#onFound(isFound, missing),
      moved: (address) => this.#onMoved(address),
      // An address at which this peer has listened before comes back; a new one may be a typing error.
      hostMissing:
        facts.now.host === store.stored.metadata?.host ? () => this.#onHostMissing() : undefined,
      seedUnreachable: (address, deadEnd, why) => {
        tell({ kind: 'error', error: unreachable(address, deadEnd, why) });
      },
    };
  }

  #takePresence(who: PeerKey, presence: Presence): void {
    const { isNewcomer, options, ways } = this.#peer;
    if (presence.kind === 'clock') {
      this.#tellWrongClock(this.#clocks.note(who, presence.at, wallNow(), !isNewcomer(who)));
    } else if (!ways.take(who, presence)) {
      options.presence?.seen(who, presence);
    }
  }

  /** Others hear of it at once, and links that lead here say so from now on. */
  #onMoved(address: string): void {
    if (this.#listening === null) return;
    this.#listening = { ...this.#listening, address };
    this.#peer.changed();
    this.#peer.core.input({ kind: 'moved', address });
  }

  #onHostMissing(): void {
    const { host } = this.#peer.facts.now;
    const message = `Others do not reach this peer yet: this computer does not have the address ${host}. Still waiting for it.`;
    const error = { code: 'NO_ADDRESS', message, fatal: false, about: host } as const;
    this.#peer.tell({ kind: 'error', error });
  }

  #onFound(isFound: boolean, missing?: string): void {
    this.#anywhere = isFound ? 'on' : 'blocked';
    this.#peer.changed();
    this.#peer.core.schedule();
    if (isFound) return;
    if (missing !== undefined) {
      this.#peer.tell({ kind: 'error', error: incomplete(missing) });
      return;
    }
    const message =
      'People elsewhere are out of reach: this computer is offline, or its network blocks UDP. Still trying.';
    this.#peer.tell({ kind: 'error', error: { code: 'BLOCKED', message, fatal: false } });
  }
}
