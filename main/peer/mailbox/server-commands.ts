/** The commands that choose a group's relays and file servers. */
import type { SendOutcome } from '../../../shared/model.ts';
import {
  FILE_SERVERS_MAX,
  type FileServerChoice,
  isFileServerUrl,
} from '../../../shared/record/file-servers.ts';
import { isRelayUrl, type RelayChoice, RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import { FILE_SERVERS, MAILBOX } from '../../../shared/record/record-types.ts';
import { distinctRelays, findRelay } from '../../../shared/mailbox/relay-url.ts';
import { badCommand, onlyAdminsCan } from '../command-errors.ts';
import type { RunningMailboxDeps } from './mail-parts.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';

type ServerCommandsDeps = Pick<
  RunningMailboxDeps,
  'directories' | 'group' | 'mailboxOptions' | 'outbox'
>;

export class ServerCommands {
  readonly #deps: ServerCommandsDeps;
  readonly #topology: MailTopology;

  constructor(deps: ServerCommandsDeps, topology: MailTopology) {
    this.#deps = deps;
    this.#topology = topology;
  }

  /** The choice that is in effect, also while the mailbox does not run. */
  get relays(): readonly string[] {
    return this.#topology.relays;
  }

  /** When that choice was made, milliseconds since 1970; 0 if there is none. */
  get chosenAt(): number {
    const { directories, group } = this.#deps;
    return Math.max(0, ...directories.mail.choices(group.roster).map(({ sentAt }) => sentAt));
  }

  /** Whether the group has file servers, or an admin has switched them off since the relays were chosen. */
  get areFileServersDecided(): boolean {
    const choice = this.#topology.fileServerChoice;
    return choice !== null && (choice.servers.length > 0 || choice.record.sentAt > this.chosenAt);
  }

  /** Sets the group's relays; an empty list switches the mailbox off. Only admins may do this. Resolves once the record is durable. */
  async chooseRelays({ relays }: RelayChoice): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    const unique = this.#inGroupSpelling(relays);
    if (!group.roster.mayChooseServers(group.self))
      return onlyAdminsCan('choose the relays of the mailbox');
    if (unique.length > RELAYS_MAX)
      return badCommand('limit-reached', `the mailbox has at most ${RELAYS_MAX} relays`);
    if (!unique.every(isRelayUrl))
      return badCommand(
        'invalid-argument',
        'a relay’s address is like wss://relay.example.org, in lower case',
      );
    // Switching the mailbox off also clears the file servers, because the group agreed to them only as part of the mailbox.
    if (unique.length === 0 && this.#topology.fileServers.length > 0)
      void outbox.sendWithoutEvent(FILE_SERVERS, { servers: [] });
    return outbox.send(MAILBOX, { relays: unique });
  }

  /** Each relay once. One that the group uses keeps its spelling, so that no app takes it for replaced. */
  #inGroupSpelling(relays: readonly string[]): readonly string[] {
    return distinctRelays(relays).map((url) => findRelay(this.#topology.relays, url) ?? url);
  }

  /** Like {@link chooseRelays}. The servers are used only while the mailbox is on. */
  async chooseFileServers({ servers }: FileServerChoice): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    const unique = [...new Set(servers)];
    if (!group.roster.mayChooseServers(group.self)) return onlyAdminsCan('choose the file servers');
    if (unique.length > FILE_SERVERS_MAX)
      return badCommand('limit-reached', `a group has at most ${FILE_SERVERS_MAX} file servers`);
    if (!unique.every(isFileServerUrl))
      return badCommand(
        'invalid-argument',
        'a file server’s address is like https://files.example.org, in lower case',
      );
    return outbox.send(FILE_SERVERS, { servers: unique });
  }

  /** Applies the `choose` lists of the options, each only when it has changed. */
  applyOptions(mailStore: MailStore): void {
    const { group, mailboxOptions, outbox } = this.#deps;
    if (!group.isAdmin) return;
    const storeIfChanged = (
      field: 'chosen' | 'chosenServers',
      urls: readonly string[],
    ): boolean => {
      if (urls.length === 0 || mailStore.data[field].join() === urls.join()) return false;
      mailStore.updateSettings({ [field]: [...urls] });
      return true;
    };
    const [relays = [], servers = []] = [
      mailboxOptions?.choose,
      mailboxOptions?.fileServers?.choose,
    ];
    const unique = this.#inGroupSpelling(relays);
    if (storeIfChanged('chosen', relays) && this.#topology.relays.join() !== unique.join())
      void outbox.sendWithoutEvent(MAILBOX, { relays: unique });
    if (
      storeIfChanged('chosenServers', servers) &&
      this.#topology.fileServers.join() !== servers.join()
    )
      void outbox.sendWithoutEvent(FILE_SERVERS, { servers });
  }
}
