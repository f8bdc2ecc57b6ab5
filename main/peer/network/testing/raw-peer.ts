/**
 * A frame-level test peer, for playing a silent, broken or hostile remote. It implements the handshake, and takes each
 * step only when the test asks.
 */
import type { PeerKey } from '../../../../shared/model.ts';
import { PROTOCOL } from '../../../../shared/protocol-number.ts';
import type { ProtocolFrame } from '../../../../shared/protocol/frames.ts';
import { encodeProtocolFrame } from '../../../../shared/protocol/wire/codec.ts';
import { TlsTransport } from '../../../platform/network/tls-transport.ts';
import { createIdentity, createNonce, type Identity } from '../../keys/identity.ts';
import type { ByteStream } from '../byte-stream.ts';
import type { Credentials } from '../connection/credentials.ts';
import { FrameDecoder, FRAME_HEADER_BYTES, writeFrameHeader } from '../connection/frame-codec.ts';
import {
  credentialsFrame,
  decodeHello,
  decodeRefuse,
  FRAME,
  type Hello,
  helloFrame,
  knockFrame,
  PONG_FRAME,
  type ProofContent,
  proofFrame,
  refuseFrame,
  verifyProof,
  CONFIRM_FRAME,
} from '../connection/handshake.ts';
import { SUBPROTOCOL } from '../connection/subprotocol.ts';
import type { Refusal } from '../connections.ts';
import { FRAME_BYTES_MAX } from '../limits.ts';
import type { Channel } from '../transport.ts';

/** How a raw peer differs from an honest one. */
export interface RawPeerOptions {
  readonly id: number;
  /** The id of the group. */
  readonly groupId: Uint8Array;
  readonly port: number;
  /** Its credentials; worthless ones by default. */
  readonly credentials?: (who: PeerKey) => Credentials;
  readonly identity?: Identity;
  readonly nonce?: number;
  readonly hello?: Partial<Hello>;
  /** Its reply to pings: a PONG by default, this frame, or none if null. */
  readonly answer?: Uint8Array | null;
}

const useless: Credentials = { kind: 'join-code', signature: new Uint8Array(64) };

/** Dials the peer under test. */
export class RawPeer {
  readonly hello: Hello;
  readonly #stream: ByteStream;
  readonly #binding: Uint8Array;
  readonly #options: RawPeerOptions;
  readonly #identity: Identity;
  readonly #decoder = new FrameDecoder(FRAME_BYTES_MAX);
  readonly #frames: Uint8Array[] = [];
  readonly #waiting: (() => void)[] = [];
  #closed = false;
  #theirId = 0;

  /** Opens the channel without sending anything. */
  static async dial(options: RawPeerOptions): Promise<RawPeer> {
    const at = { host: '127.0.0.1', port: options.port };
    const channel = await new TlsTransport().dial(at, [], 0, () => true);
    if (!channel.ok) throw new Error(channel.error.why);
    return new RawPeer(options, channel.value);
  }

  private constructor(options: RawPeerOptions, { stream, binding }: Channel) {
    this.#options = options;
    this.#stream = stream;
    this.#binding = binding;
    this.#identity = options.identity ?? createIdentity();
    this.hello = {
      protocol: PROTOCOL,
      features: 0,
      groupId: options.groupId,
      id: options.id,
      name: 'raw',
      address: '',
      key: this.#identity.publicKey,
      promised: { number: 0, leader: 0 },
      nonce: options.nonce ?? createNonce(),
      upMs: 0,
      ...options.hello,
    };
    stream.on('data', (chunk: Uint8Array) => this.#read(chunk));
    stream.on('close', () => {
      this.#closed = true;
      this.#wake();
    });
  }

  #read(chunk: Uint8Array): void {
    this.#decoder.push(chunk);
    for (let p = this.#decoder.next(); p !== null; p = this.#decoder.next()) {
      if (p[0] === FRAME.subprotocol && p[1] === SUBPROTOCOL.padding) continue;
      if (p[0] !== FRAME.ping) this.#frames.push(p);
      else if (this.#options.answer !== null) this.write(this.#options.answer ?? PONG_FRAME);
    }
    this.#wake();
  }

  #wake(): void {
    for (const check of this.#waiting.splice(0)) check();
  }

  /** The payload of the next frame; null once the connection is closed. */
  async next(): Promise<Uint8Array | null> {
    for (;;) {
      const frame = this.#frames.shift();
      if (frame !== undefined) return frame;
      if (this.#closed) return null;
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
  }

  /** Sends any bytes. */
  write(bytes: Uint8Array): void {
    this.#stream.write(bytes);
  }

  /** Sends any bytes as the payload of one frame. */
  sendPayload(payload: Uint8Array): void {
    const frame = new Uint8Array(FRAME_HEADER_BYTES + payload.length);
    frame.set(payload, FRAME_HEADER_BYTES);
    this.write(writeFrameHeader(frame));
  }

  send(message: ProtocolFrame): void {
    this.write(writeFrameHeader(encodeProtocolFrame(message, FRAME_HEADER_BYTES)));
  }

  /** Bytes that the other side has not taken yet. */
  get waitingBytes(): number {
    return this.#stream.writableLength;
  }

  /** Sends a REFUSE. */
  refuse(refusal: Refusal): void {
    this.write(refuseFrame(refusal));
  }

  /** Stops reading. */
  pause(): void {
    this.#stream.pause();
  }

  /** Sends a KNOCK, by default for the group id; resolves with whether it was accepted. */
  async knock(key = this.#options.groupId): Promise<boolean> {
    this.write(knockFrame([key], 'dialler', this.#binding));
    const answer = await this.next();
    if (answer?.[0] === FRAME.knock) return true;
    if (answer !== null) this.#frames.unshift(answer);
    return false;
  }

  /**
   * Sends KNOCK, HELLO, PROOF and CREDENTIALS; `change` corrupts what the PROOF signs. Resolves with whether the KNOCK
   * was accepted.
   */
  async introduce(change: Partial<ProofContent> = {}): Promise<boolean> {
    if (!(await this.knock())) return false;
    const own = helloFrame(this.hello);
    const proven: ProofContent = {
      side: 'dialler',
      binding: this.#binding,
      hello: own.subarray(FRAME_HEADER_BYTES),
      ...change,
    };
    this.write(own);
    this.write(proofFrame(this.#identity, proven));
    const { credentials = () => useless } = this.#options;
    this.write(credentialsFrame(credentials(this.#identity.publicKey)));
    return true;
  }

  /** Like {@link introduce}; resolves with whether the other side has sent a valid HELLO and PROOF. */
  async prove(change: Partial<ProofContent> = {}): Promise<boolean> {
    if (!(await this.introduce(change))) return false;
    const hello = await this.next();
    if (hello?.[0] !== FRAME.hello) {
      if (hello !== null) this.#frames.unshift(hello);
      return false;
    }
    const proof = await this.next();
    const theirs = decodeHello(hello);
    if (proof === null || !theirs.ok) return false;
    await this.next();
    this.#theirId = theirs.value.id;
    return verifyProof(proof, theirs.value.key, {
      side: 'acceptor',
      binding: this.#binding,
      hello,
    });
  }

  /** The whole handshake; resolves with `up`, the code of a refusal, or `closed`. */
  async join(): Promise<string> {
    if (!(await this.prove())) return this.outcome();
    const last = this.#options.id > this.#theirId;
    if (!last) this.write(CONFIRM_FRAME);
    const outcome = await this.outcome();
    if (last && outcome === 'up') this.write(CONFIRM_FRAME);
    return outcome;
  }

  /** The next frame as `up`, a refusal code, or `closed`. */
  async outcome(): Promise<string> {
    const frame = await this.next();
    if (frame === null) return 'closed';
    if (frame[0] === FRAME.confirm) return 'up';
    if (frame[0] !== FRAME.refuse) return `frame ${frame[0]}`;
    const refusal = decodeRefuse(frame);
    return refusal.ok ? refusal.value.code : refusal.error;
  }

  /** Resolves when the other side has closed. */
  async closed(): Promise<void> {
    while ((await this.next()) !== null);
  }

  destroy(): void {
    this.#stream.destroy();
  }
}
