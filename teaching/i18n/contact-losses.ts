/** Groups the peers (`who`) that lost contact with the same peers (`about`). */
import type { ContactLoss } from '../../shared/trace/narrative.ts';

export function groupContactLosses(silences: readonly ContactLoss[]) {
  const missing = new Map<number, number[]>();
  for (const { peer, about } of silences) missing.set(peer, [...(missing.get(peer) ?? []), about]);
  const groups = new Map<string, { readonly who: number[]; readonly about: readonly number[] }>();
  for (const [peer, about] of missing) {
    const key = about.toSorted((a, b) => a - b).join(' ');
    const group = groups.get(key) ?? { who: [], about };
    group.who.push(peer);
    groups.set(key, group);
  }
  return [...groups.values()];
}
