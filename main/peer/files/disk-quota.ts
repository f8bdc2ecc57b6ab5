/**
 * How much of the disk the files of all groups may take together. Where a new one has no room, those go that were used
 * longest ago, as far as others keep them.
 */
import { monotonicNow } from '../clock.ts';

export const GIGABYTE = 1_000_000_000;
/** What files may take unless somebody has chosen something else. */
export const DEFAULT_QUOTA_BYTES = 10 * GIGABYTE;

/** Files about which others are asked at the same time. */
const ASKED_AT_ONCE = 64;
/** If nothing could go, others are not asked again for this long, milliseconds. */
const STUCK_MS = 60_000;

/** A file that may go, if others keep it. */
export interface Old {
  readonly digest: string;
  /** When somebody used it last, milliseconds since 1970. */
  readonly usedAt: number;
}

/** The files of one group. */
export interface Tenant {
  /** Bytes that are here, or reserved for downloads. */
  readonly bytes: number;
  readonly files: () => Promise<readonly Old[]>;
  /** Whether others keep a file, so that it can go here. */
  readonly isKept: (digest: string) => Promise<boolean>;
  readonly drop: (digest: string) => Promise<void>;
}

/** A file that needs room. */
export interface Comer {
  readonly size: number;
  /** Nothing goes for it that was used later, milliseconds since 1970. */
  readonly usedAt: number;
}

export class DiskQuota {
  readonly #limit: () => number;
  readonly #tenants = new Set<Tenant>();
  #turn: Promise<unknown> = Promise.resolve();
  /** The size of a file for which nothing could go. */
  #lacking = 0;
  #stuckUntil = 0;

  /** `limit`: bytes that all files may take now. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  /** Bytes that files take. */
  get bytes(): number {
    return [...this.#tenants].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Bytes that are left. */
  get rest(): number {
    return this.#limit() - this.bytes;
  }

  /** New files come only if somebody asks for them, because nothing can go. */
  get isFull(): boolean {
    return this.#lacking > this.rest;
  }

  add(tenant: Tenant): void {
    this.#tenants.add(tenant);
  }

  remove(tenant: Tenant): void {
    this.#tenants.delete(tenant);
  }

  /**
   * Takes in a file as soon as there is room; or never, if nothing can go for it. Files that need an eviction take turns, and
   * those that fit do not wait for them. `take` runs while the room is still free.
   */
  async admit(comer: Comer, take: () => void): Promise<void> {
    const tryToTake = (): void => {
      const hasRoom = comer.size <= this.rest;
      this.#lacking = hasRoom ? 0 : Math.max(1, comer.size);
      if (hasRoom) take();
    };
    // No eviction helps a file that exceeds the whole quota.
    if (comer.size <= this.rest || comer.size > this.#limit()) {
      tryToTake();
      return;
    }
    const turn = this.#turn.then(async () => {
      const mayDrop = comer.size > this.rest && monotonicNow() >= this.#stuckUntil;
      if (mayDrop) await this.#dropOld(comer.size, comer.usedAt);
      tryToTake();
    });
    this.#turn = turn;
    await turn;
  }

  /** The limit may be lower than before, or more has come than there was room for. */
  async tidy(): Promise<void> {
    await this.admit({ size: 0, usedAt: Infinity }, () => undefined);
  }

  async #dropOld(size: number, before: number): Promise<void> {
    const ofEach = [...this.#tenants].map(async (tenant) =>
      (await tenant.files()).map((file) => ({ ...file, tenant })),
    );
    const old = (await Promise.all(ofEach))
      .flat()
      .filter(({ usedAt }) => usedAt < before)
      .sort((a, b) => a.usedAt - b.usedAt);
    for (let at = 0; at < old.length; at += ASKED_AT_ONCE) {
      if (size <= this.rest) return;
      const some = old.slice(at, at + ASKED_AT_ONCE);
      const areKept = await Promise.all(some.map(({ digest, tenant }) => tenant.isKept(digest)));
      for (const [i, { digest, tenant }] of some.entries()) {
        if (size <= this.rest) return;
        if (areKept[i] === true) await tenant.drop(digest);
      }
    }
    if (size > this.rest) this.#stuckUntil = monotonicNow() + STUCK_MS;
  }
}
