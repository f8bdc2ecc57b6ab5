/** The part of multicast-dns that tests use; the package has no types of its own. */
declare module 'multicast-dns' {
  import type { Socket } from 'node:dgram';

  export interface Told {
    readonly name: string;
    readonly type: string;
    /** Seconds. */
    readonly ttl: number;
    readonly data: unknown;
  }

  export interface MulticastDns {
    readonly on: (event: 'response', hear: (message: { readonly answers: Told[] }) => void) => void;
    readonly query: (name: string, type: string) => void;
    readonly respond: (answers: readonly Told[]) => void;
    readonly destroy: () => void;
  }

  interface Options {
    readonly ip: string;
    readonly multicast: boolean;
    readonly socket: Socket;
  }

  export default function open(options: Options): MulticastDns;
}
