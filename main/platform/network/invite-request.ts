/**
 * Invite requests on the wire: a person asks, a member accepts, and an invite link is sent over TLS. Both
 * screens show a short authentication string, derived from the channel binding and a nonce from each side; a man in the
 * middle has two channels, and so two numbers. The member commits to its nonce before the requester sends its own, so
 * that neither can choose a nonce that makes the numbers match.
 *
 * The member reveals its nonce only once its screen shows the number. Otherwise an attacker could retry unnoticed until
 * the number is the right one.
 */
import type { Duplex } from 'node:stream';
import {
  INVITE_REFUSALS,
  type InviteRefusal,
  type InviteRequestFailure,
} from '../../../shared/invites/invite-request.ts';
import { NAME_BYTES_MAX } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hexOf } from '../../util/bytes.ts';
import { hmac, secureRandomBytes, secretsEqual, sha256 } from '../../peer/keys/identity.ts';
import {
  INVITE_REQUEST_MS,
  type InviteRequester,
  type InviteRequestHandler,
} from '../../peer/network/invite-requests.ts';
import type { Channel } from '../../peer/network/transport.ts';

/** The ALPN name (RFC 7301) by which a peer's port tells a request from a peer's connection. */
export const INVITE_REQUEST_PROTOCOL = 'lockstep-ask/1';

const NONCE_BYTES = 16;
const HASH_BYTES = 32;
/** The longest message, characters: an invite link and a little more. */
const MESSAGE_MAX = 8_192;
/** The number has four digits, so a man in the middle succeeds once in this many attempts. */
const NUMBERS = 10_000;
/** How long the other side may take for a step that needs no person, milliseconds. */
const STEP_MS = 10_000;

/** The requester's side. `shown` gets the number to display. Resolves with an invite link; the caller closes the channel. */
export async function sendInviteRequest(
  { binding, stream }: Channel<Duplex>,
  name: string,
  shown: (number: string) => void,
): Promise<Result<string, InviteRequestFailure>> {
  const lines = new JsonLines(stream);
  const commitment = bytesIn((await lines.next(STEP_MS))?.['fixed'], HASH_BYTES);
  if (commitment === null) return err('unreachable');
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ part: hexOf(ownNonce), name });
  const reply = await lines.next(STEP_MS);
  const remoteNonce = bytesIn(reply?.['part'], NONCE_BYTES);
  if (remoteNonce === null || !secretsEqual(sha256(remoteNonce), commitment))
    return err(refusalIn(reply) ?? 'unreachable');
  shown(shortAuthStringOf(binding, ownNonce, remoteNonce));
  const answer = await lines.next(INVITE_REQUEST_MS + STEP_MS);
  if (answer === null) return err('unreachable');
  // An older app's visible group declines without a reason.
  const { link } = answer;
  return typeof link === 'string' ? ok(link) : err(refusalIn(answer) ?? 'declined');
}

/** The member's side. */
export async function answerInviteRequest(
  { binding, stream }: Channel<Duplex>,
  from: Pick<InviteRequester, 'host' | 'isLocal'>,
  handle: InviteRequestHandler,
): Promise<void> {
  const lines = new JsonLines(stream);
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ fixed: hexOf(sha256(ownNonce)) });
  const { part, name } = (await lines.next(STEP_MS)) ?? {};
  const remoteNonce = bytesIn(part, NONCE_BYTES);
  if (
    remoteNonce === null ||
    typeof name !== 'string' ||
    Buffer.byteLength(name) > NAME_BYTES_MAX
  ) {
    stream.destroy();
    return;
  }
  // The requester has nothing more to say, so a further line ends the request, like the end of the stream.
  const gone = lines.next(INVITE_REQUEST_MS + STEP_MS).then(() => void stream.destroy());
  const number = shortAuthStringOf(binding, remoteNonce, ownNonce);
  const shown = handle({ ...from, name, number, gone });
  if (shown.ok) lines.send({ part: hexOf(ownNonce) });
  const answer = shown.ok ? await shown.value : shown;
  lines.send(answer.ok ? { link: answer.value } : { refused: answer.error });
  stream.end(() => stream.destroy());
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

  constructor(stream: Duplex) {
    this.#stream = stream;
    this.#lines = linesOf(stream);
  }

  send(message: object): void {
    if (this.#stream.writable) this.#stream.write(`${JSON.stringify(message)}\n`);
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

async function* linesOf(stream: Duplex): AsyncGenerator<string> {
  let text = '';
  stream.setEncoding('utf8');
  for await (const chunk of stream) {
    text += chunk;
    for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n')) {
      yield text.slice(0, end);
      text = text.slice(end + 1);
    }
    if (text.length > MESSAGE_MAX) return;
  }
}
