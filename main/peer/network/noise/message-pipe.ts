/** An ordered, reliable, bidirectional channel of whole binary messages, such as a WebSocket, a WebRTC data channel or a `MessagePort`. */

/** Maximum message size, bytes: the size that every WebRTC implementation supports. */
export const PIPE_MESSAGE_BYTES_MAX = 16 * 1024;

export interface PipeListener {
  /** The bytes belong to the listener. */
  readonly message: (bytes: Uint8Array) => void;
  /** The pipe has closed or failed, at either end. */
  readonly closed: () => void;
}

/** An open pipe. It needs no backpressure of its own: `NoiseStream` bounds the bytes in flight. */
export interface MessagePipe {
  /** Call once, before the first message can arrive. The listener is never called from inside a method of the pipe. */
  readonly listen: (listener: PipeListener) => void;
  /** Never throws: a closed pipe drops the message. */
  readonly send: (message: Uint8Array) => void;
  /** Called once. With `flush`, the messages that were sent should still arrive. */
  readonly close: (how: { readonly flush: boolean }) => void;
}
