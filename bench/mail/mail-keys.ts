/** Set-up that the mailbox's benchmarks share. */
import type { Cluster } from '../../e2e/processes/cluster.ts';
import { mailboxOf } from '../../e2e/processes/fixtures/mailbox.ts';

export async function untilBothHaveMailKeys(cluster: Cluster): Promise<void> {
  await cluster.allStatus(
    'both have mail keys',
    (status) => status.voters.length === 2 && mailboxOf(status)?.unreachable.length === 0,
  );
}
