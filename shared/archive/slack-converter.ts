/** Converts the messages of one import from Slack, with the names that its shared channels give. Pure. */
import type { JsonFields } from '../markup/slack-blocks.ts';
import { contentOfSlackMessage, type MessageContent } from './slack-message.ts';
import { NameResolver, UnlistedAccounts } from './slack-names.ts';
import { ChannelPrivacy } from './slack-privacy.ts';
import { readItems, type SlackChannel, type SlackWorkspace } from './slack-workspace.ts';
import { archiveErrorOf, type ReaderDeps } from './streams.ts';

export class SlackConverter {
  readonly #workspace: SlackWorkspace;
  readonly #shared: readonly SlackChannel[];
  readonly #host: ReaderDeps;
  readonly #names: NameResolver;
  readonly #privacy: ChannelPrivacy;
  #hasReadUnlisted = false;

  /** The group may read the `shared` channels. No other channel's files are opened. */
  constructor(workspace: SlackWorkspace, shared: readonly SlackChannel[], host: ReaderDeps) {
    this.#workspace = workspace;
    this.#shared = shared;
    this.#host = host;
    this.#names = new NameResolver(workspace.accounts);
    this.#privacy = new ChannelPrivacy(workspace, shared);
  }

  /** Null for a message that shows nothing. The first id that the lists of users lack starts one pass over all shared channels. */
  async contentOf(message: JsonFields): Promise<MessageContent | null> {
    let lacksName = false;
    const content = contentOfSlackMessage(message, {
      privacy: this.#privacy,
      programName: (name) => this.#names.programName(name),
      nameOf: (id) => {
        const name = this.#names.nameOf(id);
        lacksName ||= name === undefined && id !== '';
        return name;
      },
    });
    if (!lacksName || this.#hasReadUnlisted) return content;
    this.#hasReadUnlisted = true;
    await this.#readUnlisted();
    return this.contentOf(message);
  }

  /** A damaged file gives the names that it still has. Reading the channel reports the damage. */
  async #readUnlisted(): Promise<void> {
    const unlisted = new UnlistedAccounts(this.#workspace.accounts);
    for (const day of this.#shared.flatMap(({ days }) => days))
      await readItems(day, this.#host, (item) => unlisted.handleMessage(item)).catch(
        archiveErrorOf,
      );
    for (const log of this.#workspace.integrationLogs)
      await readItems(log, this.#host, (item) => unlisted.handleLogEntry(item)).catch(
        archiveErrorOf,
      );
    this.#names.add(unlisted.accounts);
  }
}
