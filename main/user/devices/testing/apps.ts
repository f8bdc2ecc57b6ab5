/** Whole apps without their windows, in the test's process: real peers, SQLite and settings. They can quit, crash and start again. */
import { DESKTOP_CAPABILITIES } from '../../../../shared/ipc/capabilities.ts';
import type { DirectView, GroupCard } from '../../../../shared/ipc/contract.ts';
import type { DevicesView, PairingMedium } from '../../../../shared/ipc/devices.ts';
import type { RecoveryView } from '../../../../shared/ipc/recovery.ts';
import type { Args, RequestName, ResponseTo } from '../../../../shared/ipc/requests.ts';
import { isFormerMember } from '../../../../shared/model.ts';
import { personsOf } from '../../../../shared/persons.ts';
import type { PeerStatus } from '../../../../shared/status/peer.ts';
import { must } from '../../../../shared/util/assert.ts';
import { err } from '../../../../shared/util/result.ts';
import { openPeer, type Peer, type PeerOptions } from '../../../peer/assembly/peer.ts';
import { openLocalStore } from '../../../peer/storage/testing/local-store.ts';
import {
  LONG_WAIT_MS,
  NO_INVITES,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../../../peer/testing/peers.ts';
import type { GroupManager } from '../../../groups/group-manager.ts';
import { type HostNotification, Notifier } from '../../../groups/notifier.ts';
import { SuspendablePeers } from '../../../groups/peer-handle/suspendable-peer.ts';
import type { GroupSession } from '../../../groups/session/group-session.ts';
import { openSettingsStore, type SettingsStore } from '../../../groups/settings/settings-store.ts';
import { openSession } from '../../../groups/testing/group-fixture.ts';
import { localViews } from '../../../groups/testing/local-views.ts';
import type { HomeServer } from '../../recovery/recovery-file-store.ts';
import type { UserServices } from '../../user-services.ts';
import { answerRequest, type RequestHandlers } from '../../window/request-router.ts';
import type { WindowController } from '../../window/window-controller.ts';
import type { LazyDeviceService } from '../lazy-device-service.ts';
import { cpSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { assembleGroups } from '../../assemble.ts';
import { MailServerProvider } from '../../../groups/mailbox/mail-server-provider.ts';

const HOST = '127.0.0.1';

export class TestApp {
  readonly root = temporaryFolder();
  readonly name: string;
  /** The notifications that are on screen, by tag. That of a group's chatter is its ref. */
  readonly ringing = new Map<string, HostNotification>();
  store!: SettingsStore;
  manager!: GroupManager;
  peers!: SuspendablePeers;
  session!: WindowController;
  user!: UserServices;
  devices!: LazyDeviceService;
  direct!: UserServices['direct'] & { view: () => DirectView | null };
  recovery!: UserServices['recovery'] & { view: () => RecoveryView | null };
  /** Applied to each peer that opens from now on. */
  given: Partial<PeerOptions>;
  /** The club server whose page this app is, from the next start on. */
  homeServer: HomeServer | undefined;
  /** Whether the user has agreed to public servers earlier, as a test that passes a mailbox assumes. */
  #hasAgreed = false;
  #kill: () => Promise<void> = () => Promise.resolve();

  private constructor(name: string, given: Partial<PeerOptions>) {
    [this.name, this.given] = [name, given];
    onTestFinished(() => this.kill());
  }

  /** `name` is that of the device. With `stored` the app starts on a copy of that data root. */
  static async open(
    name: string,
    given: Partial<PeerOptions> = {},
    stored?: string,
  ): Promise<TestApp> {
    const app = new TestApp(name, given);
    if (stored === undefined) app.#hasAgreed = true;
    else cpSync(stored, app.root, { recursive: true });
    await app.start();
    return app;
  }

  /** An app whose user has yet to be asked about public servers. */
  static async openUnasked(name: string, given: Partial<PeerOptions>): Promise<TestApp> {
    const app = new TestApp(name, given);
    await app.start();
    return app;
  }

  /** The page of a club server. */
  static async openAt(
    homeServer: HomeServer,
    name: string,
    given: Partial<PeerOptions>,
    stored?: string,
  ): Promise<TestApp> {
    const app = Object.assign(new TestApp(name, given), { homeServer });
    if (stored !== undefined) cpSync(stored, app.root, { recursive: true });
    await app.start();
    return app;
  }

  async start(): Promise<void> {
    const peers: Peer[] = [];
    let isDead = false;
    this.peers = new SuspendablePeers(async (options, onEvent) => {
      if (isDead) return err({ code: 'DISK', message: 'killed', fatal: true });
      const all = { inviteStore: NO_INVITES, openStore: openLocalStore, ...options, ...this.given };
      const opened = await openPeer(all, (event) => (isDead ? undefined : onEvent(event)));
      if (opened.ok) peers.push(opened.value);
      return opened;
    });
    const settingsStore = openSettingsStore(this.root, SILENT);
    if (this.#hasAgreed && this.given.mailbox) settingsStore.allowPublicServers();
    const notifier = new Notifier({
      settings: () => settingsStore.settings(),
      isFocused: () => false,
      isSelected: () => false,
      show: (shown) => {
        if (!shown.isCorrection || this.ringing.has(shown.tag)) this.ringing.set(shown.tag, shown);
      },
      hide: (tag) => this.ringing.delete(tag),
    });
    const { drafts, manager, user } = assembleGroups({
      openPeerHandle: this.peers.openPeerHandle,
      settingsStore,
      logger: SILENT,
      site: () => null,
      views: localViews,
      notifier,
      forgetInvite: async () => {},
      kind: 'computer',
      defaultName: this.name,
      host: HOST,
      capabilities: DESKTOP_CAPABILITIES,
      pages: null,
      homeServer: this.homeServer,
      ...(this.given.mailbox instanceof MailServerProvider && {
        mailServerProvider: this.given.mailbox,
      }),
    });
    const { devices } = user;
    const direct = { ...user.direct, view: () => user.view().direct ?? null };
    const recovery = { ...user.recovery, view: () => user.view().recovery ?? null };
    const session = openSession(manager, settingsStore, { drafts, user });
    Object.assign(this, {
      store: settingsStore,
      manager,
      devices,
      direct,
      recovery,
      session,
      user,
    });
    this.#kill = async () => {
      isDead = true;
      // The peers end first, so nothing that the app would do at a quit reaches the others.
      await Promise.all(peers.map((peer) => peer.close()));
      await manager.shutDown();
      settingsStore.flush();
    };
    await manager.openAll();
  }

  async quit(): Promise<void> {
    await this.manager.shutDown();
    await this.kill();
  }

  /** Ends it without a last note, and without a goodbye to any peer. */
  async kill(): Promise<void> {
    const kill = this.#kill;
    this.#kill = () => Promise.resolve();
    await kill();
  }

  /** Sends a request as the window does. It knows no system request. */
  request<Name extends RequestName>(name: Name, args: Args<Name>): Promise<ResponseTo<Name>> {
    const { manager: groups, session: controller, user } = this;
    const handlers = { groups, controller, user } as unknown as RequestHandlers;
    return answerRequest({ name, args }, handlers, SILENT) as Promise<ResponseTo<Name>>;
  }

  get view(): DevicesView {
    return this.devices.view();
  }

  /** The names in *My devices*. */
  get deviceNames(): readonly string[] {
    return this.view.list.map(({ name }) => name);
  }

  /** The names of the groups that are open, and that this device is a member of. */
  get groupNames(): readonly string[] {
    return this.#groups.map((group) => group.card().name).sort();
  }

  get #groups(): readonly GroupSession[] {
    return this.manager
      .list()
      .filter((group) => group.phase.kind === 'open' && !group.hasMembershipEnded);
  }

  group(name: string): GroupSession {
    return must(
      this.#groups.find((group) => group.card().name === name),
      `a group ${name}`,
    );
  }

  card(name: string): Omit<GroupCard, 'hasDraft'> {
    return this.group(name).card();
  }

  status(name: string): PeerStatus {
    return must(this.group(name).peerHandle, 'a peer').status();
  }

  people(name: string): readonly string[] {
    const persons = personsOf(this.status(name).members).filter(
      (member) => !isFormerMember(member),
    );
    return persons.map((person) => person.name).sort();
  }

  texts(name: string): readonly string[] {
    const group = this.group(name);
    const { pending } = group.snapshot();
    // The snapshot leaves out muted topics.
    const rows =
      group.phase.kind === 'open' ? (group.openGroup?.conversation.allTopics.rows ?? []) : [];
    const payload = [...rows, ...pending.map((message) => message.payload)];
    return payload.flatMap((content) => (content.kind === 'text' ? [content.text] : []));
  }

  async startGroup(groupName: string, id: number | null = null): Promise<void> {
    valueOf(
      await this.session.startScreen.startGroup({
        id,
        name: 'Ada',
        host: HOST,
        port: 0,
        groupName,
      }),
    );
    await this.untilSettled(groupName);
  }

  async join(invite: string, groupName: string, name = 'Ada'): Promise<void> {
    const form = { id: null, name, host: HOST, port: 0, seed: '', inviteLink: invite, code: '' };
    valueOf(await this.session.startScreen.joinGroup(form));
    await this.untilSettled(groupName);
  }

  /** Resolves once this device is a voter in a final voter set, and nothing is pending. */
  async untilSettled(...names: readonly string[]): Promise<void> {
    await until(() => {
      for (const { established, id, voterSets, pendingCount } of names.map((name) =>
        this.status(name),
      ))
        expect([established, pendingCount, voterSets]).toEqual([
          true,
          0,
          [expect.arrayContaining([id])],
        ]);
    }, LONG_WAIT_MS);
  }

  async say(name: string, text: string): Promise<void> {
    valueOf(
      await this.session.drafts.sendText({ group: this.group(name).ref, text, replyTo: null }),
    );
  }

  /** Reads to the end, as the window does. */
  read(name: string): void {
    const group = this.group(name);
    group.readTracker.state.markRead({ seq: group.snapshot().conversation.seq });
  }

  async offerLink(medium: PairingMedium = 'computer'): Promise<string> {
    await this.devices.requests.createPairingLink({ medium });
    const { initiator } = this.view;
    return initiator?.kind === 'waiting' ? initiator.link : expect.fail(JSON.stringify(initiator));
  }

  /** Opens a link and says yes. */
  async paste(link: string): Promise<void> {
    await this.session.startScreen.showInvite(link);
    await this.devices.requests.acceptLinking({ name: this.name });
  }

  /** The same for a pairing link. Resolves with the number that this device then shows. */
  async askWith(link: string): Promise<string> {
    await this.paste(link);
    return until(() => {
      const { responder } = this.view;
      return must(
        responder?.kind === 'waiting' ? responder.number : null,
        JSON.stringify(responder),
      );
    });
  }

  /** Resolves once the other app has acknowledged its groups; it has not joined them yet. */
  async link(other: TestApp): Promise<void> {
    const number = await other.askWith(await this.offerLink());
    await this.devices.requests.confirmDevice({ number });
    await until(() => expect(this.view.initiator?.kind).toBe('linked'));
    await this.devices.requests.endLinking();
  }

  async retire(...names: readonly string[]): Promise<void> {
    const ids = names.map(
      (name) =>
        must(
          this.view.list.find((device) => device.name === name),
          name,
        ).id,
    );
    valueOf(await this.devices.requests.retireDevices({ ids }));
  }
}

/** An app that is linked to `old`, once it has settled in all of that one's groups and both know each other. */
export async function linkedApp(name: string, old: TestApp): Promise<TestApp> {
  const app = await TestApp.open(name, old.given);
  await old.link(app);
  await untilInStep(old, app);
  return app;
}

/** Resolves once these apps have the same groups, and each has read the others' introductions there. */
export async function untilInStep(...apps: readonly TestApp[]): Promise<void> {
  const groups = [...new Set(apps.flatMap((app) => app.groupNames))].sort();
  await until(() => {
    for (const app of apps) {
      expect(app.groupNames).toEqual(groups);
      const listed = app.view.list.filter(({ name }) => apps.some((other) => other.name === name));
      expect(listed.map((device) => device.groups.map(({ name }) => name).sort())).toEqual(
        apps.map(() => groups),
      );
    }
  });
  for (const app of apps) await app.untilSettled(...groups);
}
