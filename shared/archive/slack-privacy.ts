/** Keeps the names and the messages of the channels that are not imported out of the other channels' archives. Pure. */
import { type JsonFields, stringOf } from '../markup/slack-blocks.ts';
import type { ListedChannel, SlackChannel, SlackWorkspace } from './slack-workspace.ts';

/** Stands for the name of a withheld channel, behind its `#`. */
const WITHHELD = '…';
const CHANNEL_ID = /^[CDG][A-Z\d]+$/;
/** A link to a channel or to one of its messages. Older ones have the channel's name in place of its id. */
const PERMALINK = /^https?:\/\/[\w.-]+\/(?:archives|messages)\/([^/?#\s]+)/;
const SLACK_URL = /^https?:\/\/[\w.-]+\.slack(?:-gov)?\.com\//i;
const TYPED_NAME = /(?<![\p{L}\p{N}/&])#([\p{L}\p{M}\p{N}_-]+)/gu;

export class ChannelPrivacy {
  readonly #namesById = new Map<string, string>();
  /** Both have ids and names. */
  readonly #shown = new Set<string>();
  readonly #withheld = new Set<string>();

  /** The group may read the `shared` channels. A public channel without a day in the export cannot be ticked, and keeps its name. */
  constructor({ channels, emptyChannels }: SlackWorkspace, shared: readonly SlackChannel[]) {
    const keysOf = ({ id, kind, name }: ListedChannel): readonly string[] =>
      [id, kind === 'direct' ? '' : name.toLowerCase()].filter((key) => key !== '');
    // In an organisation, one workspace may list a channel whose days are in another's folder.
    const offered = new Set(channels.map(({ id }) => id));
    const neverOffered = emptyChannels.filter(
      ({ id, kind }) => kind === 'public' && !offered.has(id),
    );
    for (const channel of [...shared, ...neverOffered]) {
      if (channel.kind !== 'direct' && channel.id !== '')
        this.#namesById.set(channel.id, channel.name);
      for (const key of keysOf(channel)) this.#shown.add(key);
    }
    for (const key of [...channels, ...emptyChannels].flatMap(keysOf))
      if (!this.#shown.has(key)) this.#withheld.add(key);
  }

  /** What a mention of a channel shows; undefined for any other id. An export of the public channels lists no private one, so an unknown channel is withheld. */
  nameOf(id: string): string | undefined {
    const isChannel = CHANNEL_ID.test(id) || this.#withheld.has(id);
    return this.#namesById.get(id) ?? (isChannel ? WITHHELD : undefined);
  }

  /**
   * What may be shown of an attachment; null for a copy of a withheld channel's message. If the export does not know the channel,
   * a message that a person has forwarded stays, without the footer that names the channel.
   */
  filterAttachment(attachment: JsonFields): JsonFields | null {
    const { channel_id, channel_name, from_url, is_msg_unfurl, is_share } = attachment;
    if (is_share !== true && is_msg_unfurl !== true) return attachment;
    const source =
      stringOf(channel_id) || PERMALINK.exec(stringOf(from_url))?.[1] || stringOf(channel_name);
    if (this.#shown.has(source)) return attachment;
    return is_share === true && !this.#withheld.has(source) ? { ...attachment, footer: '' } : null;
  }

  revealsName(url: string): boolean {
    const channel = SLACK_URL.test(url) ? PERMALINK.exec(url)?.[1] : undefined;
    return channel !== undefined && !CHANNEL_ID.test(channel) && !this.#shown.has(channel);
  }

  /** Programs, and people in older exports, write `#name` without a mention. */
  withoutTypedNames(text: string): string {
    return text.replaceAll(TYPED_NAME, (typed, name: string) =>
      this.#withheld.has(name.normalize().toLowerCase()) ? `#${WITHHELD}` : typed,
    );
  }
}
