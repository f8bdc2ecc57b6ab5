/**
 * Invite requests in the local network: a person asks, a member accepts, and an invite link is sent over TLS. Both
 * screens show a short authentication string, derived from the channel binding and a nonce from each side; a man in the
 * middle has two channels, and so two numbers. The member commits to its nonce before the requester sends its own, so
 * that neither can choose a nonce that makes the numbers match.
 *
 * The member reveals its nonce only once its screen shows the number. Otherwise an attacker could retry unnoticed until
 * the number is the right one.
 */
import type { Duplex } from 'node:stream';
import { NAME_BYTES_MAX } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';
import { hmac, secureRandomBytes, secretsEqual, sha256 } from '../../peer/keys/identity.ts';
import type { InviteRequester } from '../../peer/network/local-discovery.ts';
import type { Channel } from '../../peer/network/transport.ts';
import { TlsTransport } from '../network/tls-transport.ts';

const NONCE_BYTES = 16;
const HASH_BYTES = 32;
/** The longest message, characters: an invite link and a little more. */
const MESSAGE_MAX = 8_192;
/** The number has four digits, so a man in the middle succeeds once in this many attempts. */
const NUMBERS = 10_000;

/**
 * The requester's side. `shown` gets the number to display. Resolves with an invite link, or the reason for having
 * none.
 */
export async function requestInvite(
  place: Address,
  name: string,
  { shown, signal }: { readonly shown: (number: string) => void; readonly signal: AbortSignal },
): Promise<Result<string, 'no-answer' | 'refused'>> {
  const dialled = await new TlsTransport().dial(place);
  if (!dialled.ok) return err('no-answer');
  const { binding, stream } = dialled.value;
  signal.addEventListener('abort', () => stream.destroy(), { once: true });
  if (signal.aborted) stream.destroy();
  const lines = new JsonLines(stream);
  const commitment = bytesIn((await lines.next())['fixed'], HASH_BYTES);
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ part: hexOf(ownNonce), name });
  const remoteNonce = bytesIn((await lines.next())['part'], NONCE_BYTES);
  if (
    commitment === null ||
    remoteNonce === null ||
    !secretsEqual(sha256(remoteNonce), commitment)
  ) {
    stream.destroy();
    return err('no-answer');
  }
  shown(shortAuthStringOf(binding, ownNonce, remoteNonce));
  const { link } = await lines.next();
  stream.destroy();
  return typeof link === 'string' ? ok(link) : err('refused');
}

/** The member's side. `decide` resolves with an invite link, or with null to refuse. */
export async function answerInviteRequest(
  { binding, stream }: Channel<Duplex>,
  decide: (requester: InviteRequester) => Promise<string | null>,
): Promise<void> {
  const gone = new Promise<void>((resolve) => stream.once('close', () => resolve()));
  const lines = new JsonLines(stream);
  const ownNonce = secureRandomBytes(NONCE_BYTES);
  lines.send({ fixed: hexOf(sha256(ownNonce)) });
  const { part, name } = await lines.next();
  const remoteNonce = bytesIn(part, NONCE_BYTES);
  if (
    remoteNonce === null ||
    typeof name !== 'string' ||
    Buffer.byteLength(name) > NAME_BYTES_MAX
  ) {
    stream.destroy();
    return;
  }
  const decision = decide({
    name,
    number: shortAuthStringOf(binding, remoteNonce, ownNonce),
    gone,
  });
  lines.send({ part: hexOf(ownNonce) });
  const link = await decision;
  lines.send(link === null ? {} : { link });
  stream.end();
}

function shortAuthStringOf(binding: Uint8Array, requester: Uint8Array, member: Uint8Array): string {
  const mixed = Buffer.from(hmac(binding, Buffer.concat([requester, member])));
  return String(mixed.readUInt32BE() % NUMBERS).padStart(4, '0');
}

function bytesIn(value: unknown, length: number): Uint8Array | null {
  const isHex = typeof value === 'string' && new RegExp(`^[0-9a-f]{${2 * length}}$`).test(value);
  return isHex ? new Uint8Array(Buffer.from(value, 'hex')) : null;
}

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

  /** The next message; an empty object if the stream has ended or the message is no object. */
  async next(): Promise<Readonly<Record<string, unknown>>> {
    try {
      const { value } = await this.#lines.next();
      const message: unknown = JSON.parse(value ?? '{}');
      return typeof message === 'object' && message !== null ? { ...message } : {};
    } catch {
      // A stream error, or invalid JSON.
      return {};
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
