/**
 * Invite requests on the wire: a person asks, a member accepts, and an invite link is sent over TLS. Both
 * screens show a short authentication string, derived from the channel binding and a nonce from each side; a man in the
 * middle has two channels, and so two numbers. The member commits to its nonce before the requester sends its own, so
 * that neither can choose a nonce that makes the numbers match.
 *
 * The member reveals its nonce only once its screen shows the number. Otherwise an attacker could retry unnoticed until
 * the number is the right one.
 *
 * While the member decides, each side pings with a space, which JSON ignores before the next message, and gives up on one that is silent.
 * The format has each side's first message say so, with `pings: true`.
 */
import type { Duplex } from 'node:stream';
import {
  INVITE_REFUSALS,
  type InviteRefusal,
  type InviteRequestFailure,
} from '../../../shared/invites/invite-request.ts';
import { MEMBER_NAME_LENGTH_MAX } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hexOf } from '../../util/bytes.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import { hmac, secureRandomBytes, secretsEqual, sha256 } from '../../peer/keys/identity.ts';
import {
  INVITE_REQUEST_MS,
  type InviteRequester,
  type InviteRequestHandler,
} from '../../peer/network/invite-requests.ts';
import { HANDSHAKE_MS, KEEP_ALIVE_MS, SLOW_STEP_MS } from '../../peer/network/limits.ts';
import type { Channel } from '../../peer/network/transport.ts';

/** The ALPN name (RFC 7301) by which a peer's port tells a request from a peer's connection. */
export const INVITE_REQUEST_PROTOCOL = 'lockstep-ask/1';

const NONCE_BYTES = 16;
const HASH_BYTES = 32;
/** The longest message, characters: an invite link and a little more. */
const MESSAGE_MAX = 8_192;
/** The number has four digits, so a man in the middle succeeds once in this many attempts. */
const NUMBERS = 10_000;
/** How long the other side may take for a step that needs no person, or for its next ping, milliseconds. */
const STEP_MS = HANDSHAKE_MS + SLOW_STEP_MS;

/** The requester's side. `shown` gets the number to display. Resolves with an invite link; the caller closes the channel. */
export async function sendInviteRequest(
  { binding, stream }: Channel<Duplex>,
  name: string,
  shown: (number: string) => void,
): Promise<Result<string, InviteRequestFailure>> {
  const lines = new JsonLines(stream);
  const { fixed } = (await lines.next(STEP_MS)) ?? {};
  const commitment = bytesIn(fixed, HASH_BYTES);
  if (commitment === null) return err('unreachable');
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ part: hexOf(ownNonce), name, pings: true });
  const reply = await lines.next(STEP_MS);
  const remoteNonce = bytesIn(reply?.['part'], NONCE_BYTES);
  if (remoteNonce === null || !secretsEqual(sha256(remoteNonce), commitment))
    return err(refusalIn(reply) ?? 'unreachable');
  shown(shortAuthStringOf(binding, ownNonce, remoteNonce));
  const answer = await lines.nextWhileAlive();
  if (answer === null) return err('unreachable');
  const { link } = answer;
  return typeof link === 'string' ? ok(link) : err(refusalIn(answer) ?? 'unreachable');
}

/** The member's side. */
export async function answerInviteRequest(
  { binding, stream }: Channel<Duplex>,
  from: Pick<InviteRequester, 'host' | 'isLocal'>,
  handle: InviteRequestHandler,
): Promise<void> {
  const lines = new JsonLines(stream);
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ fixed: hexOf(sha256(ownNonce)), pings: true });
  const { part, name } = (await lines.next(STEP_MS)) ?? {};
  const remoteNonce = bytesIn(part, NONCE_BYTES);
  if (remoteNonce === null || typeof name !== 'string' || name.length > MEMBER_NAME_LENGTH_MAX) {
    stream.destroy();
    return;
  }
  // The requester has nothing more to say, so a further line ends the request, like the end of the stream.
  const gone = lines.nextWhileAlive().then(() => void stream.destroy());
  const number = shortAuthStringOf(binding, remoteNonce, ownNonce);
  const shown = handle({ ...from, name, number, gone });
  if (shown.ok) lines.send({ part: hexOf(ownNonce) });
  const answer = shown.ok ? await shown.value : shown;
  lines.send(answer.ok ? { link: answer.value } : { refused: answer.error });
  if (shown.ok) {
    // A ping that meets a closed socket resets the connection, which may discard the answer. So the requester closes first.
    stream.end();
    await waitAtMost(gone, STEP_MS);
    stream.destroy();
  } else stream.end(() => stream.destroy());
}

function refusalIn(message: JsonObject | null): InviteRefusal | undefined {
  return INVITE_REFUSALS.find((refusal) => refusal === message?.['refused']);
}

function shortAuthStringOf(binding: Uint8Array, requester: Uint8Array, member: Uint8Array): string {
  const mixed = Buffer.from(hmac(binding, Buffer.concat([requester, member])));
  return String(mixed.readUInt32BE() % NUMBERS).padStart(4, '0');
}

function bytesIn(value: unknown, length: number): Uint8Array | null {
  const isHex = typeof value === 'string' && new RegExp(`^[0-9a-f]{${2 * length}}$`).test(value);
  return isHex ? new Uint8Array(Buffer.from(value, 'hex')) : null;
}

type JsonObject = Readonly<Record<string, unknown>>;

/** One JSON object a line, both ways. */
class JsonLines {
  readonly #stream: Duplex;
  readonly #lines: AsyncGenerator<string>;
  /** Runs while pings are expected. */
  #silence: NodeJS.Timeout | undefined;

  constructor(stream: Duplex) {
    this.#stream = stream;
    this.#lines = linesOf(stream, () => this.#silence?.refresh());
  }

  send(message: object): void {
    this.#write(`${JSON.stringify(message)}\n`);
  }

  #write(text: string): void {
    if (this.#stream.writable) this.#stream.write(text);
  }

  /** Like {@link next}, for as long as a person may take; null also once the other side has vanished. */
  async nextWhileAlive(): Promise<JsonObject | null> {
    const pings = setInterval(() => this.#write(' '), KEEP_ALIVE_MS);
    this.#silence = setTimeout(() => this.#stream.destroy(), STEP_MS);
    const message = await this.next(INVITE_REQUEST_MS + STEP_MS);
    clearInterval(pings);
    clearTimeout(this.#silence);
    return message;
  }

  /** The next message; null if the stream has ended or the message is no object. A timeout closes the stream. */
  async next(timeoutMs: number): Promise<JsonObject | null> {
    const timer = setTimeout(() => this.#stream.destroy(), timeoutMs);
    try {
      const { value } = await this.#lines.next();
      const message: unknown = JSON.parse(value ?? 'null');
      return typeof message === 'object' && message !== null ? { ...message } : null;
    } catch {
      // A stream error, or invalid JSON.
      return null;
    } finally {
      clearTimeout(timer);
    }
  }
}

async function* linesOf(stream: Duplex, onRead: () => void): AsyncGenerator<string> {
  let text = '';
  stream.setEncoding('utf8');
  for await (const chunk of stream) {
    onRead();
    text += chunk;
    for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n')) {
      yield text.slice(0, end);
      text = text.slice(end + 1);
    }
    if (text.length > MESSAGE_MAX) return;
  }
}
