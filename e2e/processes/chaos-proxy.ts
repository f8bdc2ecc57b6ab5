/** Fault-injecting TCP proxies between all peers, to delay, black-hole or break single connections. */
import { ChaosProxy, type ProxyFaults } from '../../main/lab/proxy.ts';
import { type Direction, type FaultyNetwork, loopback } from './test-network.ts';

/** One proxy per ordered pair of peers. */
export class ProxyNetwork implements FaultyNetwork {
  readonly kind = 'proxies';
  readonly hostOf = loopback.hostOf;
  readonly portOf = loopback.portOf;
  readonly wrapOf = loopback.wrapOf;
  readonly #ids: readonly number[];
  readonly #ports = new Map<number, number>();
  /** Keyed by the dialling and the dialled peer. */
  readonly #proxies = new Map<string, ChaosProxy>();

  static async open(ids: readonly number[]): Promise<ProxyNetwork> {
    const network = new ProxyNetwork(ids);
    for (const { from, to } of network.#all()) {
      const proxy = await ChaosProxy.open(() => {
        const port = network.#ports.get(to);
        return port === undefined ? null : { host: network.hostOf(to), port };
      });
      network.#proxies.set(`${from}>${to}`, proxy);
    }
    return network;
  }

  private constructor(ids: readonly number[]) {
    this.#ids = ids;
  }

  argsOf(id: number): readonly string[] {
    return this.#ids.flatMap((to) => {
      const proxy = this.#proxies.get(`${id}>${to}`);
      return proxy === undefined ? [] : ['--dial', `${to}=127.0.0.1:${proxy.port}`];
    });
  }

  listening(id: number, port: number): void {
    this.#ports.set(id, port);
  }

  cut(cuts: readonly Direction[]): void {
    for (const cut of cuts) this.#treat(cut, { swallow: true });
  }

  mend(cuts: readonly Direction[]): void {
    for (const cut of cuts) this.#treat(cut, { swallow: false });
  }

  heal(): void {
    this.mend(this.#all());
  }

  /** Everything sent in these directions arrives this much later, milliseconds. */
  delay(directions: readonly Direction[], delayMs: number): void {
    for (const direction of directions) this.#treat(direction, { delayMs });
  }

  /** Breaks the connections between two peers. */
  reset(a: number, b: number): void {
    this.#proxies.get(`${a}>${b}`)?.reset();
    this.#proxies.get(`${b}>${a}`)?.reset();
  }

  /** Either of two peers may have dialled the other. */
  #treat({ from, to }: Direction, treatment: Partial<ProxyFaults>): void {
    this.#proxies.get(`${from}>${to}`)?.setFaults('out', treatment);
    this.#proxies.get(`${to}>${from}`)?.setFaults('back', treatment);
  }

  #all(): readonly Direction[] {
    return this.#ids.flatMap((from) =>
      this.#ids.filter((to) => to !== from).map((to) => ({ from, to })),
    );
  }

  async close(): Promise<void> {
    await Promise.all([...this.#proxies.values()].map((proxy) => proxy.close()));
  }
}
