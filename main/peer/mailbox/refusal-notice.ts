/** Tells a joining peer by mail that its invite is revoked or used up. A notice is a random event under a tag for that peer. */
import type { Admission } from '../../../shared/record/membership.ts';
import { TokenBucket } from '../../../shared/token-bucket.ts';
import { monotonicNow } from '../clock.ts';
import { secureRandomBytes } from '../keys/identity.ts';
import type { GroupState } from '../node/membership/group-state.ts';
import { refusalTagOf } from './join-request.ts';
import type { MailIdentity } from './mail-identity.ts';
import type { MailRoster } from './mail-roster.ts';
import type { Relays } from './relays.ts';

/** Three at once, then one in ten minutes: the holder of an old link must not use up the relays' rate limit. */
const NOTICE_RATE = { rate: 1 / 600, capacity: 3 };
const NOTICE_BYTES = 32;

export interface RefusalNoticesDeps {
  readonly group: Pick<GroupState, 'current'>;
  readonly keys: Pick<MailIdentity, 'signer'>;
  readonly relays: Pick<Relays, 'post'>;
  readonly roster: Pick<MailRoster, 'isPoster' | 'relays'>;
}

export class RefusalNotices {
  readonly #deps: RefusalNoticesDeps;
  readonly #abort = new AbortController();
  readonly #rate = new TokenBucket(NOTICE_RATE, monotonicNow());
  #posting: Promise<unknown> = Promise.resolve();

  constructor(deps: RefusalNoticesDeps) {
    this.#deps = deps;
  }

  post({ invite, who }: Admission): void {
    const { group, keys, relays, roster } = this.#deps;
    if (group.current === null || !roster.isPoster || !this.#rate.tryTake(1, monotonicNow()))
      return;
    const item = {
      signer: keys.signer,
      tag: refusalTagOf(group.current.id, invite.key, who),
      content: secureRandomBytes(NOTICE_BYTES),
    };
    this.#posting = relays.post({
      relays: roster.relays.current,
      priority: () => 'receipt',
      signal: this.#abort.signal,
      build: () => Promise.resolve(item),
    });
  }

  async flush(): Promise<void> {
    await this.#posting;
  }

  close(): void {
    this.#abort.abort();
  }
}
