/** One run of the app, wired as main/index.ts does on a laptop and web/peer/worker/browser-host.ts on a phone. */
import { assembleGroups, type AssembledGroups } from '../../main/user/assemble.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { Notifier } from '../../main/groups/notifier.ts';
import { SuspendablePeers } from '../../main/groups/peer-handle/suspendable-peer.ts';
import {
  openSettingsStore,
  type SettingsStore,
} from '../../main/groups/settings/settings-store.ts';
import { localViews } from '../../main/groups/testing/local-views.ts';
import { answerRequest, type RequestHandlers } from '../../main/user/window/request-router.ts';
import { WindowController } from '../../main/user/window/window-controller.ts';
import { openPeer, type Peer, type PeerOptions } from '../../main/peer/assembly/peer.ts';
import { servedGroupHashOf } from '../../main/peer/network/pages/served-group.ts';
import type { PeerEvent } from '../../main/peer/peer-event.ts';
import { bytesOfHex } from '../../main/util/bytes.ts';
import type { Logger } from '../../main/util/logger.ts';
import type { ChatState } from '../../renderer/store/chat-state.ts';
import { applyEvent, INITIAL_STATE } from '../../renderer/store/reducer.ts';
import {
  BROWSER_CAPABILITIES,
  type Capabilities,
  DESKTOP_CAPABILITIES,
} from '../../shared/ipc/capabilities.ts';
import { type GroupRef, NOBODY_NEARBY, type RendererEvent } from '../../shared/ipc/contract.ts';
import type { Args, RequestName, ResponseTo } from '../../shared/ipc/requests.ts';
import type { PeerError } from '../../shared/model.ts';
import type { PushTarget } from '../../shared/push/subscription.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { err } from '../../shared/util/result.ts';
import { isServedGroup, ownClubRelays, ownServersOf } from '../../web/peer/worker/own-server.ts';
import { PushSubscriptions } from '../../web/peer/worker/push-subscriptions.ts';
import { drive } from '../host/clock.ts';
import { memoryTransport, pageTransport } from '../host/transport.ts';
import { fakeServices, FILE_SERVERS, RELAYS, SERVER_HOST, SERVER_ORIGIN } from './services.ts';

const SITE = 'https://site.test/';
const PHONE_CAPABILITIES: Capabilities = {
  ...BROWSER_CAPABILITIES,
  retention: 'everything',
  startsGroups: true,
};

const nothing = (): null => null;

export interface Machine {
  readonly name: string;
  readonly kind: 'laptop' | 'phone';
  /** Whether this is a page from the club server. */
  readonly isServed: boolean;
  /** The id of that server's group. */
  readonly servedGroup?: () => string | null | undefined;
  readonly folder: string;
  readonly host: string;
  readonly logger: Logger;
  readonly pushTarget: PushTarget | null;
  /** Gets the endpoint of each push that this machine sends. */
  readonly pushed: string[];
  readonly overrides?: (isKilled: () => boolean) => Partial<PeerOptions>;
}

export class App {
  /** Gets what is sent to the renderer. */
  onEvent: (event: RendererEvent) => void = nothing;
  /** Gets the events of all its peers. */
  onPeerEvent: (event: PeerEvent) => void = nothing;
  readonly #machine: Machine;
  readonly #settingsStore: SettingsStore;
  readonly #mailbox: MailServerProvider;
  readonly #push: PushSubscriptions;
  readonly #groups: AssembledGroups;
  readonly #handlers: RequestHandlers;
  /** By data folder. */
  readonly #peers = new Map<string, Peer>();
  readonly #warnings = new Map<GroupRef, PeerError>();
  #isKilled = false;

  constructor(machine: Machine) {
    const { folder, isServed, kind, logger, name, pushTarget } = machine;
    const capabilities: Capabilities = {
      ...(kind === 'phone' ? PHONE_CAPABILITIES : DESKTOP_CAPABILITIES),
      ...(isServed && { relays: 'club' }),
    };
    const site = isServed ? `${SERVER_ORIGIN}/` : SITE;
    const settingsStore = openSettingsStore(folder, logger);
    const allowed = isServed ? ownServersOf(SERVER_ORIGIN) : [];
    const fileServers = { allowed, candidates: isServed ? [SERVER_ORIGIN] : FILE_SERVERS };
    this.#machine = machine;
    this.#settingsStore = settingsStore;
    this.#mailbox = new MailServerProvider({
      allowed,
      candidates: isServed ? () => ownClubRelays(settingsStore, SERVER_ORIGIN) : RELAYS,
      fileServers,
      folder,
      logger,
    });
    this.#push = new PushSubscriptions(settingsStore, nothing, true);
    if (pushTarget !== null)
      this.#push.setTarget({
        kind: 'push-target',
        target: pushTarget,
        page: site,
        isAllowed: true,
      });
    this.#groups = assembleGroups({
      openPeerHandle: new SuspendablePeers(this.#openPeer).openPeerHandle,
      settingsStore,
      logger,
      capabilities,
      site: () => site,
      views: localViews,
      notifier: new Notifier({
        settings: () => settingsStore.settings(),
        isFocused: () => true,
        isSelected: () => true,
        show: nothing,
        hide: nothing,
      }),
      forgetInvite: () => Promise.resolve(),
      mailServerProvider: this.#mailbox,
      kind: kind === 'phone' ? 'phone' : 'computer',
      defaultName: name,
      pages: null,
      homeServer: isServed
        ? { origin: SERVER_ORIGIN, isOwnGroup: (group) => group === machine.servedGroup?.() }
        : undefined,
    });
    const { manager, user } = this.#groups;
    const controller = this.#openWindow(capabilities);
    manager.subscribe(this.#push);
    this.#handlers = { groups: manager, user, controller, system: {} as RequestHandlers['system'] };
    void manager.openAll();
  }

  /** Sends a request as the window does, and lets time pass until it is answered. */
  ask<Name extends RequestName>(name: Name, args: Args<Name>): Promise<ResponseTo<Name>> {
    return drive(this.request(name, args));
  }

  /** Like {@link ask}, for callers within a task: it lets no time pass. */
  request<Name extends RequestName>(name: Name, args: Args<Name>): Promise<ResponseTo<Name>> {
    const answer = answerRequest({ name, args }, this.#handlers, this.#machine.logger);
    return answer as Promise<ResponseTo<Name>>;
  }

  /** The status is polled from now on. */
  setVisible(): void {
    this.#handlers.controller.setVisible(true);
  }

  peerOf(group: GroupRef): Peer | undefined {
    return [...this.#peers].find(([folder]) => folder.includes(group))?.[1];
  }

  /** The first group's status as its peer has it now, whatever the window shows. */
  get peerStatus(): PeerStatus | undefined {
    return [...this.#peers.values()][0]?.status();
  }

  /** Selects a group, and returns the renderer's state with all rows loaded. */
  async show(group: GroupRef): Promise<ChatState> {
    if (this.#handlers.controller.selected !== group) await this.ask('selectGroup', { group });
    const app = await this.ask('getApp', {});
    const snapshot = await this.ask('getSnapshot', { group });
    let state = applyEvent(INITIAL_STATE, { kind: 'snapshot-loaded', app, snapshot });
    if ((snapshot?.conversation.rows[0]?.rowIndex ?? 1) > 1) {
      const rows = await this.ask('loadRows', { group, from: 1, limit: 500 });
      state = applyEvent(state, { kind: 'rows-loaded', rows });
    }
    if (state.warning !== null) this.#warnings.set(group, state.warning);
    return { ...state, warning: this.#warnings.get(group) ?? null };
  }

  /** A phone's page is hidden shortly before it is killed. */
  hide(): void {
    if (this.#machine.kind !== 'phone') return;
    for (const peer of this.#peers.values()) peer.mailbox.setHidden(true);
    void this.#groups.user.devices.onHidden();
  }

  /** A laptop quits in order. A phone's page is killed. */
  async close(): Promise<void> {
    if (this.#machine.kind === 'laptop') await drive(this.#groups.manager.shutDown());
    await this.kill();
  }

  /** As a browser's worker does. */
  shortenWriteDelay(): void {
    this.#settingsStore.shortenWriteDelay();
  }

  /** The first step of {@link kill}, for callers within a task: connections and pushes carry nothing more. */
  cutOff(): void {
    this.#isKilled = true;
  }

  /** The app sends nothing more. */
  async kill(): Promise<void> {
    const { manager } = this.#groups;
    this.#isKilled = true;
    await drive(this.#mailbox.relays().then((pool) => pool.close()));
    await drive(Promise.all([...this.#peers.values()].map((peer) => peer.close())));
    if (!manager.isShutDown) await drive(manager.shutDown());
    this.#settingsStore.flush();
  }

  readonly #openPeer: typeof openPeer = async (given, onEvent) => {
    if (this.#isKilled) return err({ code: 'DISK', message: 'killed', fatal: true });
    const { host, isServed, kind, pushed } = this.#machine;
    const self = { host, isKilled: () => this.#isKilled };
    let ownOrigin: string | null = null;
    const isGateway = (other: string, origin: string): boolean =>
      isServed === (other === SERVER_HOST) &&
      isServedGroup(servedGroupHashOf(bytesOfHex(origin)), this.#settingsStore, given);
    const options: PeerOptions = {
      ...given,
      ...fakeServices(pushed, self.isKilled),
      ...this.#machine.overrides?.(self.isKilled),
      mailbox: this.#mailbox,
      ...(kind === 'phone'
        ? { createTransport: () => pageTransport(self, isGateway), learner: true }
        : { createTransport: (dht) => memoryTransport(self, () => ownOrigin, dht) }),
    };
    const opened = await openPeer(options, (event) => {
      if (event.kind === 'ready') ownOrigin = event.origin;
      this.onPeerEvent(event);
      if (!this.#isKilled) onEvent(event);
    });
    if (!opened.ok) return opened;
    this.#peers.set(options.data, opened.value);
    this.#push.attach(options.data, opened.value);
    return opened;
  };

  #openWindow(capabilities: Capabilities): WindowController {
    return new WindowController({
      ...this.#groups,
      settingsStore: this.#settingsStore,
      capabilities: () => capabilities,
      discovery: {
        view: () => NOBODY_NEARBY,
        advertiseNearby: nothing,
        setInviting: nothing,
        answerInviteRequests: nothing,
        askToJoinNearby: nothing,
        searchNearby: nothing,
      },
      region: 'en-GB',
      version: '0.0.0',
      accountName: () => '',
      update: nothing,
      prefill: {},
      send: (event) => {
        if (event.kind === 'error-reported') this.#warnings.set(event.group, event.payload);
        this.onEvent(event);
      },
    });
  }
}
