/**
 * The disk quota for the files of all groups together. To make space it evicts the least recently used files, but only
 * those that other peers keep.
 */
import { monotonicNow } from '../../util/clock.ts';

export const GIGABYTE = 1_000_000_000;
export const DEFAULT_QUOTA_BYTES = 10 * GIGABYTE;

/** How many eviction candidates are checked with other peers concurrently. */
const CANDIDATES_AT_ONCE = 64;
/** Pause after an eviction pass that could not free enough space. */
const EVICTION_BACKOFF_MS = 60_000;

/** A file that may be evicted if other peers keep it. */
export interface EvictionCandidate {
  readonly digest: string;
  /** Last use, milliseconds since 1970. */
  readonly usedAt: number;
}

/** The files of one group. */
export interface QuotaTenant {
  /** Bytes stored, or reserved for downloads. */
  readonly bytes: number;
  readonly files: () => Promise<readonly EvictionCandidate[]>;
  /** Whether enough other peers keep a file for it to be evicted here. */
  readonly mayEvict: (digest: string) => Promise<boolean>;
  readonly drop: (digest: string) => Promise<void>;
}

/** A request for space. */
export interface QuotaRequest {
  readonly size: number;
  /** Only files last used before this time may be evicted to make room; milliseconds since 1970. */
  readonly usedAt: number;
}

export class DiskQuota {
  readonly #limit: () => number;
  readonly #tenants = new Set<QuotaTenant>();
  #lastEviction: Promise<unknown> = Promise.resolve();
  /** The size of the last request, if it was refused; else 0. */
  #refusedBytes = 0;
  #backoffUntil = 0;

  /** `limit` returns the current quota in bytes. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  /** Bytes in use. */
  get bytes(): number {
    return [...this.#tenants].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Bytes left; negative when over quota. */
  get remainingBytes(): number {
    return this.#limit() - this.bytes;
  }

  /** True while the last refused request still does not fit. New files are then downloaded only on request. */
  get isFull(): boolean {
    return this.#refusedBytes > this.remainingBytes;
  }

  add(tenant: QuotaTenant): void {
    this.#tenants.add(tenant);
  }

  remove(tenant: QuotaTenant): void {
    this.#tenants.delete(tenant);
  }

  /**
   * Calls `reserve` once the request fits, evicting files if necessary; never calls it if too little can be evicted.
   * Requests that need an eviction are serialised, and those that fit bypass them. `reserve` runs while the space is still
   * free.
   */
  async admit(request: QuotaRequest, reserve: () => void): Promise<void> {
    const tryReserve = (): void => {
      const hasRoom = request.size <= this.remainingBytes;
      this.#refusedBytes = hasRoom ? 0 : Math.max(1, request.size);
      if (hasRoom) reserve();
    };
    // No eviction helps a file that exceeds the whole quota.
    if (request.size <= this.remainingBytes || request.size > this.#limit()) {
      tryReserve();
      return;
    }
    const eviction = this.#lastEviction.then(async () => {
      const mustEvict = request.size > this.remainingBytes && monotonicNow() >= this.#backoffUntil;
      if (mustEvict) await this.#evict(request.size, request.usedAt);
      tryReserve();
    });
    this.#lastEviction = eviction;
    await eviction;
  }

  /** Evicts files until usage is within the quota, which may have been lowered or exceeded. */
  async evictToLimit(): Promise<void> {
    await this.admit({ size: 0, usedAt: Infinity }, () => undefined);
  }

  async #evict(size: number, usedBefore: number): Promise<void> {
    const byTenant = [...this.#tenants].map(async (tenant) =>
      (await tenant.files()).map((file) => ({ ...file, tenant })),
    );
    const candidates = (await Promise.all(byTenant))
      .flat()
      .filter(({ usedAt }) => usedAt < usedBefore)
      .sort((a, b) => a.usedAt - b.usedAt);
    for (let at = 0; at < candidates.length; at += CANDIDATES_AT_ONCE) {
      if (size <= this.remainingBytes) return;
      const batch = candidates.slice(at, at + CANDIDATES_AT_ONCE);
      const areEvictable = await Promise.all(
        batch.map(({ digest, tenant }) => tenant.mayEvict(digest)),
      );
      for (const [i, { digest, tenant }] of batch.entries()) {
        if (size <= this.remainingBytes) return;
        if (areEvictable[i] === true) await tenant.drop(digest);
      }
    }
    if (size > this.remainingBytes) this.#backoffUntil = monotonicNow() + EVICTION_BACKOFF_MS;
  }
}
