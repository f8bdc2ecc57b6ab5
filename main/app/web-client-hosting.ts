/**
 * Decides when the page server (the HTTP server that serves the web client to phones) runs, and for which groups: from the moment the
 * user asks for a group's QR code, and after a restart while that group has browser members. The port is persisted, because a browser
 * stores its identity key per origin, and the origin includes the port.
 */
import * as v from 'valibot';
import { t } from '../../shared/i18n/texts.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import { isFormerMember, type PeerError } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { GroupListener } from '../groups/group-manager.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import { JsonDocument } from '../util/json-document.ts';
import type { Logger } from '../util/logger.ts';
import type { AttachEndpoint } from '../peer/network/pages/group-endpoint.ts';
import { nextFreePort } from '../platform/network/free-port.ts';
import type { PageHost, PageHostFailure } from '../platform/pages/page-host.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** Browsers block some ports, such as 6000 and 6665 to 6669, but none between this one and 10079. */
const FIRST_PORT = 8601;
const EVERY_INTERFACE = '0.0.0.0';
/** Delay before the stored port is tried again while another program has it. */
const RETRY_MS = 5_000;

const storedSchema = v.object({
  port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
  /** The groups for which the user has asked to serve the web client. */
  groups: v.array(v.string()),
});
type Stored = v.InferOutput<typeof storedSchema>;

export interface WebClientHostingDeps {
  readonly host: Pick<PageHost, 'attach' | 'start' | 'url'>;
  readonly settingsStore: Pick<SettingsStore, 'damage' | 'folder' | 'folderOf' | 'writer'>;
  /** Empty while the group is not open. */
  readonly membersOf: (group: GroupRef) => PeerStatus['members'];
  readonly logger: Logger;
}

/** Starts the page server on demand, and lets browsers reach only the groups whose page the user has asked for. */
export class WebClientHosting implements GroupListener {
  readonly #deps: WebClientHostingDeps;
  readonly #stored: JsonDocument<Stored>;
  /** The groups that browsers can reach now. */
  readonly #servedGroups = new Set<GroupRef>();
  #starting: Promise<Result<number, PageHostFailure>> | null = null;

  constructor(deps: WebClientHostingDeps) {
    this.#deps = deps;
    const { damage, folder, writer } = deps.settingsStore;
    const defaults: Stored = { port: FIRST_PORT, groups: [] };
    const file = { folder, name: 'pages.json', schema: storedSchema, logger: deps.logger, writer };
    this.#stored = new JsonDocument({ ...file, empty: defaults, failSafe: () => defaults, damage });
  }

  /** `PeerOptions.pages` for the peer with this data folder. */
  attachFor(data: string): AttachEndpoint {
    const { host, settingsStore } = this.#deps;
    const isServed = (): boolean =>
      [...this.#servedGroups].some((ref) => settingsStore.folderOf(ref) === data);
    return (endpoint) =>
      host.attach({ ...endpoint, keys: async () => (isServed() ? endpoint.keys() : []) });
  }

  isServing(group: GroupRef): boolean {
    return this.#servedGroups.has(group);
  }

  /** Serves the page for this group, and resolves with its URL. */
  async serve(group: GroupRef): Promise<Result<string, PeerError>> {
    const port = await this.#start();
    if (!port.ok) return err(this.#errorOf(port.error));
    this.#servedGroups.add(group);
    const { data } = this.#stored;
    Object.assign(data, { port: port.value, groups: [...new Set([...data.groups, group])] });
    this.#stored.save();
    return ok(this.#deps.host.url ?? '');
  }

  /** Call when a group may have opened. Resumes serving the web client for the stored groups that have browser members. */
  onStateChanged(): void {
    const groupsToResume = this.#stored.data.groups.filter(
      (group) => !this.#servedGroups.has(group) && this.#hasBrowserMembers(group),
    );
    for (const group of groupsToResume) this.#servedGroups.add(group);
    if (groupsToResume.length > 0) void this.#startWithRetry();
  }

  onRemoved(group: GroupRef): void {
    this.#servedGroups.delete(group);
  }

  async #startWithRetry(): Promise<void> {
    const port = await this.#start();
    if (port.ok || port.error.kind !== 'port-in-use') return;
    setTimeout(() => void this.#startWithRetry(), RETRY_MS).unref();
  }

  #hasBrowserMembers(group: GroupRef): boolean {
    return this.#deps
      .membersOf(group)
      .some((member) => member.learner === true && !isFormerMember(member));
  }

  async #start(): Promise<Result<number, PageHostFailure>> {
    this.#starting ??= this.#listen();
    const port = await this.#starting;
    if (!port.ok) this.#starting = null;
    return port;
  }

  /** Falls back to another port only if there are no browser members, whose keys are bound to the origin. */
  async #listen(): Promise<Result<number, PageHostFailure>> {
    const { host, logger } = this.#deps;
    const port = this.#stored.data.port;
    let started = await host.start({ host: EVERY_INTERFACE, port });
    const isPortFixed = this.#stored.data.groups.some((group) => this.#hasBrowserMembers(group));
    if (!started.ok && started.error.kind !== 'no-page' && !isPortFixed) {
      const free = await nextFreePort(EVERY_INTERFACE, port + 1);
      started = await host.start({ host: EVERY_INTERFACE, port: free });
    }
    if (!started.ok) logger.warn('pages-not-served', { ...started.error });
    return started;
  }

  #errorOf({ kind, why }: PageHostFailure): PeerError {
    const port = this.#stored.data.port;
    return kind === 'port-in-use'
      ? { code: 'PORT_IN_USE', message: t.phones.portInUse(port), fatal: false }
      : { code: 'NOT_READY', message: t.phones.failed(why), fatal: false };
  }
}
