/** Resolves the ids of Slack's people, programs and user groups to names, from every place where an export has one. Pure. */
import { fieldsOf, type JsonFields, objectsIn, stringOf } from '../markup/slack-blocks.ts';
import { decodeEntities } from '../markup/slack-mrkdwn.ts';
import { truncateToLength } from '../markup/truncate.ts';
import { archivedName, detachedFrom, NAME_LENGTH_MAX } from './archive.ts';

export interface SlackAccount {
  readonly name: string;
  /** These two tell namesakes apart. Each is empty if it only repeats `name`. */
  readonly displayName: string;
  readonly handle: string;
  readonly isProgram: boolean;
}

/** The places outside the lists of users that give a name, the most reliable first. */
const SOURCES = ['profile', 'label', 'username', 'log'] as const;
type Source = (typeof SOURCES)[number];

/** Limits on what is kept of accounts that no list has. */
const UNLISTED_MAX = 50_000;
const ID_LENGTH_MAX = 32;

/** A mention with a label, or the link in the notice that an integration was added. */
const LABELLED = /<(?:@|!subteam\^|https?:\/\/[\w.-]+\/services\/(?=B))(\w+)\|@?([^<>]+)>/g;

/** Reads an item of a list of users, or a message's `user_profile`. Null if it has no name. */
export function accountOf(user: JsonFields): SlackAccount | null {
  const profile = { ...user, ...fieldsOf(user['profile']) };
  const names = [
    profile['real_name'],
    user['real_name'],
    `${stringOf(profile['first_name'])} ${stringOf(profile['last_name'])}`,
    profile['display_name'],
    user['name'],
  ].map((value) => archivedName(stringOf(value)));
  const name = names.find((one) => one !== '');
  if (name === undefined) return null;
  const [displayName = '', handle = ''] = names
    .slice(-2)
    .map((one) => (one.toLowerCase() === name.toLowerCase() ? '' : one));
  return { name, displayName, handle, isProgram: user['is_bot'] === true };
}

/** The ids under which messages refer to a listed user. An organisation has its own id for a person, and a bot has two. */
export function idsOf(user: JsonFields): readonly string[] {
  return [user['id'], fieldsOf(user['enterprise_user'])['id'], fieldsOf(user['profile'])['bot_id']]
    .map(stringOf)
    .filter((id) => id !== '');
}

/** Gives each account a name that no other person has. A name that it has given never changes. */
export class NameResolver {
  readonly #accounts: ReadonlyMap<string, SlackAccount>[] = [];
  /** The accounts that do not show under their plain name. */
  readonly #renamed = new Map<SlackAccount, string>();
  /** How many people have or could get a name, by its lower case. */
  readonly #claims = new Map<string, number>();

  /** Several ids may share one account. */
  constructor(accounts: ReadonlyMap<string, SlackAccount>) {
    this.add(accounts);
  }

  nameOf(id: string): string | undefined {
    const account = this.#accounts.find((accounts) => accounts.has(id))?.get(id);
    return account && (this.#renamed.get(account) ?? account.name);
  }

  /** Programs may share a name, as they do in Slack, but none passes for a person. */
  programName(name: string): string {
    return this.#claimsTo(name) > 0 ? qualified(name, 'app') : name;
  }

  add(accounts: ReadonlyMap<string, SlackAccount>): void {
    this.#accounts.push(accounts);
    const people = [...new Set(accounts.values())].filter(({ isProgram }) => !isProgram);
    for (const { name } of people) this.#claim(name);
    const namesakes = people.filter(({ name }) => this.#claimsTo(name) > 1);
    // A namesake gets the first qualifier that no other one wants.
    let unnamed = namesakes;
    for (const field of ['displayName', 'handle'] as const) {
      const candidates = unnamed.filter((one) => one[field] !== '');
      for (const one of candidates) this.#claim(qualified(one.name, one[field]));
      for (const one of candidates) {
        const name = qualified(one.name, one[field]);
        if (this.#claimsTo(name) === 1) this.#renamed.set(one, name);
      }
      unnamed = unnamed.filter((one) => !this.#renamed.has(one));
    }
    const numbers = new Map<string, number>();
    for (const one of unnamed) {
      let number = numbers.get(one.name) ?? 1;
      while (this.#claimsTo(qualified(one.name, String(number))) > 0) number += 1;
      numbers.set(one.name, number);
      this.#renamed.set(one, this.#claim(qualified(one.name, String(number))));
    }
    for (const one of accounts.values())
      if (one.isProgram) this.#renamed.set(one, this.programName(one.name));
  }

  #claimsTo(name: string): number {
    return this.#claims.get(name.toLowerCase()) ?? 0;
  }

  #claim(name: string): string {
    this.#claims.set(name.toLowerCase(), this.#claimsTo(name) + 1);
    return name;
  }
}

function qualified(name: string, qualifier: string): string {
  const suffix = ` (${truncateToLength(qualifier, NAME_LENGTH_MAX / 2)})`;
  return truncateToLength(name, NAME_LENGTH_MAX - suffix.length) + suffix;
}

/** Collects the accounts that no list of users has: guests from other workspaces, integrations and user groups. */
export class UnlistedAccounts {
  readonly accounts = new Map<string, SlackAccount>();
  readonly #sources = new Map<string, Source>();
  readonly #listed: ReadonlyMap<string, SlackAccount>;

  constructor(listed: ReadonlyMap<string, SlackAccount>) {
    this.#listed = listed;
  }

  handleMessage(message: JsonFields): void {
    // A reply that was also sent to the channel has a copy of its thread's first message.
    for (const one of [message, fieldsOf(message['root'])]) {
      const { attachments, bot_id, bot_profile, text, user, user_profile, username } = one;
      this.#offer(user, 'profile', fieldsOf(user_profile));
      const program = { name: fieldsOf(bot_profile)['name'], is_bot: true };
      this.#offer(bot_id, 'profile', program);
      // An app may also post for a person, so this is the last resort.
      this.#offer(user, 'log', program);
      for (const [, id, label = ''] of `${stringOf(text)} ${stringOf(username)}`.matchAll(LABELLED))
        this.#offer(id, 'label', { name: detachedFrom(Infinity, decodeEntities(label)) });
      this.#offer(bot_id, 'username', { name: usernameOf(one) });
      for (const { author_id, author_name, author_subname } of objectsIn(attachments))
        this.#offer(author_id, 'label', { real_name: author_name, name: author_subname });
    }
  }

  /** Takes an item of `integration_logs.json`. */
  handleLogEntry(entry: JsonFields): void {
    const { app_type, bot_id, service_id, service_type, user_id, user_name } = entry;
    this.#offer(user_id, 'log', { name: user_name });
    this.#offer(bot_id ?? service_id, 'log', { name: service_type ?? app_type });
  }

  #offer(value: unknown, source: Source, user: JsonFields): void {
    const id = stringOf(value);
    if (id === '' || id.length > ID_LENGTH_MAX || this.#listed.has(id)) return;
    const known = this.#sources.get(id);
    if (known === undefined && this.#sources.size >= UNLISTED_MAX) return;
    if (known !== undefined && SOURCES.indexOf(known) <= SOURCES.indexOf(source)) return;
    const account = accountOf({ is_bot: !/^[UW]/.test(id), ...user });
    if (account === null) return;
    const key = detachedFrom(Infinity, id);
    this.#sources.set(key, source);
    this.accounts.set(key, account);
  }
}

/** The name under which a program has posted. An old upload has a mention of its author in that field. */
export function usernameOf({ username }: JsonFields): string {
  return stringOf(username).startsWith('<@') ? '' : stringOf(username);
}
