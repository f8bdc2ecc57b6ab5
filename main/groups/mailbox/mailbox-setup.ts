/** One group's mailbox in the app: answers the user's requests about it, and replaces relays that have stopped working. */
import { t } from '../../../shared/i18n/texts.ts';
import { chosenRelaysOf, relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { FILE_SERVERS_MAX } from '../../../shared/record/file-servers.ts';
import { areClubRelays, clubServersIn } from '../../../shared/mailbox/club-server.ts';
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import type { ServerProbe, RelayStatus } from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { backoffMs } from '../../../shared/util/backoff.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import { notReady } from '../error-text.ts';
import { runCommand } from '../peer-handle/run-command.ts';
import type { SessionContext } from '../session-context.ts';
import { probeCustomServers, FILE_SERVER_RULES, RELAY_RULES } from './custom-servers.ts';
import type { MailServerProvider } from './mail-server-provider.ts';

/** Minimum interval between two attempts to replace relays. */
const REPLACEMENT_INTERVAL_MS = DAY_MS;

/** The first and the longest wait before an admin's app looks again for the relays or file servers that a group lacks. */
const WISH_RETRY_MS = { first: 10_000, longest: 15 * 60_000 };

export interface MailboxSetupDeps {
  /** Null if this app uses no mailbox in any group. */
  readonly provider: MailServerProvider | null;
  readonly logger: Logger;
}

export class MailboxSetup {
  readonly #context: SessionContext;
  readonly #deps: MailboxSetupDeps;
  /** The search for the wished file servers whose result is awaited. A later decision of the user discards it. */
  #fileServerSearch: Promise<readonly string[]> | null = null;
  readonly #fileServerAlarm = new Alarm(() => void this.#findWishedFileServers());
  #fileServerFailures = 0;

  readonly #wishAlarm = new Alarm(() => void this.findWishedRelays());
  #wishSearch: Promise<unknown> | null = null;
  #wishFailures = 0;
  #hasHadStatus = false;

  constructor(context: SessionContext, deps: MailboxSetupDeps) {
    this.#context = context;
    this.#deps = deps;
  }

  /** `isStillWanted` is asked after the probes, which take seconds. */
  async chooseRelays(
    { customUrls }: GroupArgs<'chooseRelays'>,
    isStillWanted = (): boolean => true,
  ): Promise<ResponseTo<'chooseRelays'>> {
    const permitted = this.#providerForAdmin();
    if (!permitted.ok) return permitted;
    const provider = permitted.value;
    if (customUrls === null && provider.hasPublicCandidates) this.#agreeToPublicServers();
    // Switching the mailbox on with the default relays also enables the default file servers. A later change of relays does not.
    const search =
      customUrls === null && this.#mailboxStatus === undefined ? provider.findFileServers() : null;
    if (search !== null || customUrls !== null) this.#setFileServerSearch(search);
    const chosen = await this.#probeAndSetRelays(provider, customUrls, isStillWanted);
    if (search === null || this.#fileServerSearch !== search) return chosen;
    if (chosen.ok) void this.#adoptFileServers(search);
    else this.#fileServerSearch = null;
    return chosen;
  }

  async #probeAndSetRelays(
    provider: MailServerProvider,
    customUrls: string | null,
    isStillWanted: () => boolean,
  ): Promise<Result<null, PeerError>> {
    const relays =
      customUrls === null
        ? ok(await provider.findRelays([]))
        : await probeCustomServers(customUrls, RELAY_RULES, (url) => {
            if (!areClubRelays([url])) this.#agreeToPublicServers();
            return provider.probe(url);
          });
    if (!relays.ok) return notReady(relays.error);
    if (relays.value.length === 0) return notReady(t.mailbox.nonePasses);
    if (!isStillWanted()) return ok(null);
    const chosen = await this.#setRelays(relays.value);
    return chosen.ok && areClubRelays(relays.value)
      ? this.#useClubFileServers(relays.value)
      : chosen;
  }

  /** Switches the mailbox on, if the group is to work from anywhere and lacks it. Tries again later if no relay passes. */
  async findWishedRelays(): Promise<void> {
    this.#wishAlarm.clear();
    if (!this.#hasOpenWish) return;
    await (this.#wishSearch ??= this.chooseRelays({ customUrls: null }, () => this.#hasOpenWish));
    this.#wishSearch = null;
    this.#wishFailures = this.#hasOpenWish ? this.#wishFailures + 1 : 0;
    this.#scheduleWish();
  }

  get #hasOpenWish(): boolean {
    const status = this.#context.openGroup?.peerHandle.status();
    // The wish may be another admin's.
    const isOpen = status?.reach?.lacksMailbox === true;
    return isOpen && this.#context.settingsStore.allowsPublicServers && this.#providerForAdmin().ok;
  }

  #scheduleWish(): void {
    const { first, longest } = WISH_RETRY_MS;
    if (this.#wishSearch === null && this.#hasOpenWish)
      this.#wishAlarm.within(backoffMs(this.#wishFailures, first, longest));
  }

  onStopping(): void {
    this.#wishAlarm.clear();
    this.#fileServerAlarm.clear();
    this.#fileServerSearch = null;
  }

  switchMailboxOff(): Promise<ResponseTo<'switchMailboxOff'>> {
    this.#setFileServerSearch(null);
    return this.#setRelays([]);
  }

  async chooseFileServers({
    customUrls,
  }: GroupArgs<'chooseFileServers'>): Promise<ResponseTo<'chooseFileServers'>> {
    const permitted = this.#providerForAdmin();
    if (!permitted.ok) return permitted;
    const provider = permitted.value;
    if (this.#mailboxStatus === undefined) return notReady(t.fileServerErrors.needsMailbox);
    const relays = relayUrlsOf(this.#context.peerHandle?.status());
    if (customUrls === null && areClubRelays(relays)) return this.#useClubFileServers(relays);
    if (customUrls === null && provider.fileServers.candidates.length === 0)
      return notReady(t.fileServerErrors.noCandidates);
    const isClub = (url: string): boolean =>
      clubServersIn(relays).some(({ origin }) => origin === url);
    const servers =
      customUrls === null
        ? ok(await provider.findFileServers())
        : await probeCustomServers(customUrls, FILE_SERVER_RULES, (url) => {
            if (!isClub(url)) this.#agreeToPublicServers();
            return provider.probeFileServer(url, relays);
          });
    if (!servers.ok) return notReady(servers.error);
    if (servers.value.length === 0) return notReady(t.fileServerErrors.nonePasses);
    return this.#setFileServers(servers.value);
  }

  switchFileServersOff(): Promise<ResponseTo<'switchFileServersOff'>> {
    return this.#setFileServers([]);
  }

  async probeRelays(): Promise<readonly ServerProbe[]> {
    return (await (await this.#context.peerHandle?.whenRunning())?.mailbox.probeRelays()) ?? [];
  }

  /** Call with each status of the open group. */
  onStatus(status: PeerStatus): void {
    // A wish that is open at the start may be this device's own, cut short. One that arrives is being seen to by its author.
    if (status.reach?.lacksMailbox === true && !this.#hasHadStatus) this.#wishAlarm.within(0);
    else if (status.reach?.lacksMailbox === true && !this.#wishAlarm.isSet) this.#scheduleWish();
    this.#hasHadStatus = true;
    if (status.mailbox === undefined) return;
    if (this.#context.groupSettings?.returnLink !== undefined && status.mailbox.state !== 'joining')
      this.#context.updateSettingsNow({ returnLink: undefined });
    if (status.mailbox.state === 'on') this.#storeClubRelays(relayUrlsOf(status));
    if (
      this.#context.groupSettings?.linkRelays &&
      chosenRelaysOf(status).some(({ state }) => state === 'ok')
    )
      this.#context.updateSettingsNow({ linkRelays: undefined });
    // Records the decision, so that the app does not suggest switching the mailbox on after an admin has switched it off.
    this.#context.updateSettingsLater({ isMailboxDecided: true });
    if (status.mailbox.state !== 'on' || !mayChooseServers(status)) return;
    if (this.#seeksFileServers && !this.#fileServerAlarm.isSet) this.#fileServerAlarm.within(0);
    void this.#replaceFailing(chosenRelaysOf(status));
  }

  #setFileServerSearch(search: Promise<readonly string[]> | null): void {
    this.#fileServerSearch = search;
    this.#fileServerAlarm.clear();
    this.#fileServerFailures = 0;
    const seeksFileServers = search !== null || undefined;
    if (this.#context.groupSettings?.seeksFileServers !== seeksFileServers)
      this.#context.updateSettingsNow({ seeksFileServers });
  }

  /** The wish for file servers is open, and no search is under way. */
  get #seeksFileServers(): boolean {
    return (
      this.#context.groupSettings?.seeksFileServers === true && this.#fileServerSearch === null
    );
  }

  async #findWishedFileServers(): Promise<void> {
    const isWanted = await this.#areFileServersWanted();
    const permitted = this.#providerForAdmin();
    if (!isWanted || !permitted.ok || !this.#seeksFileServers) return;
    this.#fileServerSearch = permitted.value.findFileServers();
    await this.#adoptFileServers(this.#fileServerSearch);
  }

  /**
   * False while the mailbox is not on. The wish ends if an admin has decided on file servers, or has left the default relays, since the
   * group may want to avoid public servers.
   */
  async #areFileServersWanted(): Promise<boolean> {
    const peer = await this.#context.peerHandle?.whenRunning();
    const { provider } = this.#deps;
    const servers = peer?.mailbox.servers;
    if (servers === undefined || provider === null || servers.relays.length === 0) return false;
    const isWanted =
      !servers.areFileServersDecided &&
      servers.relays.some((url) => provider.isCandidate(url)) &&
      provider.fileServers.candidates.length > 0;
    if (!isWanted) this.#setFileServerSearch(null);
    return isWanted;
  }

  /** They stay stored while the mailbox is off, because a club server's page needs the pass to switch it on again. */
  #storeClubRelays(relays: readonly string[]): void {
    const clubRelays = relays.filter((url) => areClubRelays([url]));
    const { clubRelays: before = [], formerClubRelays: older = [] } =
      this.#context.groupSettings ?? {};
    if (isDeepEqual(clubRelays, before)) return;
    const formerClubRelays = [...older, ...before].filter((url) => !clubRelays.includes(url));
    this.#context.updateSettingsNow({ clubRelays, formerClubRelays });
  }

  /** A club server is its groups' file server too. */
  #useClubFileServers(relays: readonly string[]): Promise<Result<null, PeerError>> {
    const origins = clubServersIn(relays).map(({ origin }) => origin);
    return this.#setFileServers(origins.slice(0, FILE_SERVERS_MAX));
  }

  /**
   * Replaces failing default relays. Probes only relays that have failed in use, so that an idle group posts nothing. Never replaces an
   * admin's custom relay, because the group may want to avoid public relays.
   */
  async #replaceFailing(relays: readonly RelayStatus[]): Promise<void> {
    const { logger, provider } = this.#deps;
    if (provider === null) return;
    const suspects = relays.filter(
      ({ detail, state, url }) => isRelayAtFault(state, detail) && provider.isCandidate(url),
    );
    // If no relay answers, this computer is probably offline, so don't use up the one attempt per day.
    const isOffline = relays.every(
      ({ state }) => state === 'unreachable' || state === 'connecting',
    );
    if (suspects.length === 0 || isOffline) return;
    const now = wallNow();
    const checkedAt = this.#context.groupSettings?.relaysCheckedAt ?? 0;
    if (Math.abs(now - checkedAt) < REPLACEMENT_INTERVAL_MS) return;
    this.#context.updateSettingsLater({ relaysCheckedAt: now });

    const probes = await Promise.all(suspects.map(({ url }) => provider.probe(url)));
    const failing = probes
      .filter(({ detail, result }) => isRelayAtFault(result, detail))
      .map(({ url }) => url);
    if (failing.length === 0) return;
    const before = relays.map(({ url }) => url);
    const replacements = (await provider.findRelays(before)).slice(0, failing.length);
    // An admin may have made another choice meanwhile, or switched the mailbox off.
    const current = relayUrlsOf(this.#context.peerHandle?.status());
    if (replacements.length === 0 || current.join() !== before.join()) return;
    const dropped = failing.slice(0, replacements.length);
    const next = [...before.filter((url) => !dropped.includes(url)), ...replacements].slice(
      -RELAYS_MAX,
    );
    const chosen = await this.#setRelays(next);
    logger.info('relays-replaced', { dropped: dropped.length, isStored: chosen.ok });
  }

  /** The user's own choice of public servers is a yes to them. */
  #agreeToPublicServers(): void {
    this.#context.settingsStore.allowPublicServers();
  }

  get #mailboxStatus(): PeerStatus['mailbox'] {
    return this.#context.peerHandle?.status().mailbox;
  }

  /** Checks the user's permission before the peer does, because probing already contacts servers. */
  #providerForAdmin(): Result<MailServerProvider, PeerError> {
    const { provider } = this.#deps;
    const status = this.#context.peerHandle?.status();
    if (status === undefined) return notReady(t.errors.notOpen);
    if (!mayChooseServers(status)) return notReady(t.mailbox.onlyAdmins([]));
    if (provider === null) return notReady(t.mailbox.unavailable);
    if (status.staysOut === true || status.mailbox?.state === 'opted-out')
      return notReady(t.mailbox.standing[status.awaitsConsent ? 'unanswered' : 'out']);
    return ok(provider);
  }

  /** Stores the file servers that the search finds. If none passes its probe, the wish stands, and the search is repeated. */
  async #adoptFileServers(search: Promise<readonly string[]>): Promise<void> {
    const servers = await search;
    const isWanted = await this.#areFileServersWanted();
    if (this.#fileServerSearch !== search) return;
    const stored =
      isWanted &&
      servers.length > 0 &&
      (await this.#run(({ mailbox }) => mailbox.servers.chooseFileServers({ servers }))).ok;
    if (this.#fileServerSearch !== search) return;
    if (stored) return this.#setFileServerSearch(null);
    this.#fileServerSearch = null;
    const { first, longest } = WISH_RETRY_MS;
    this.#fileServerAlarm.within(backoffMs(this.#fileServerFailures++, first, longest));
  }

  #setRelays(relays: readonly string[]): Promise<Result<null, PeerError>> {
    return this.#run(({ mailbox }) => mailbox.servers.chooseRelays({ relays }));
  }

  #setFileServers(servers: readonly string[]): Promise<Result<null, PeerError>> {
    this.#setFileServerSearch(null);
    return this.#run(({ mailbox }) => mailbox.servers.chooseFileServers({ servers }));
  }

  async #run(
    command: (peer: Peer) => Promise<Result<unknown, PeerError>>,
  ): Promise<Result<null, PeerError>> {
    const answer = await runCommand(this.#context.peerHandle, command);
    return answer.ok ? ok(null) : answer;
  }
}

/** Whether a failure justifies replacing the relay. Excludes rate limits, which are temporary, and this computer's wrong clock. */
function isRelayAtFault(
  state: RelayStatus['state'] | ServerProbe['result'],
  detail: RelayStatus['detail'],
): boolean {
  if (state === 'refusing') return detail !== 'rate-limit' && detail !== 'clock';
  return state === 'unreachable' || state === 'dropping';
}

/** Admins may choose relays. A direct chat has no admin, so both of its people may. */
function mayChooseServers(status: PeerStatus): boolean {
  return status.direct !== undefined || selfMemberOf(status)?.admin === true;
}
