/** What the cases of run.ts work with. */
import type { AppDriver } from '../../e2e/app/electron-app.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { valueOf } from '../../main/peer/testing/peers.ts';
import type { MessageId } from '../../shared/model.ts';
import { Random } from '../../shared/util/random.ts';

export interface Stage {
  readonly app: AppDriver;
  /** The other member. */
  readonly ben: Peer;
  readonly folder: string;
  /** Starts another group, and joins it. Returns its other member. */
  readonly joinGroup: (groupName: string) => Promise<Peer>;
  /** Measures a step, and prints its row. */
  readonly time: (step: string, work: () => Promise<unknown>) => Promise<void>;
  /** Measures the time from a click until the frame that shows `result`, and prints its row. */
  readonly timeUntilShown: (step: string, button: string, result: string) => Promise<void>;
}

export type Run = (stage: Stage, size: number) => Promise<void>;

export const chance = new Random(1);
const WORDS = 'Probe Größe north buffer 12,5 µl pending Émile 2027-03-14 ok 東京 €40 n/a'.split(
  ' ',
);

export function times<Item>(count: number, make: (n: number) => Item): Item[] {
  return Array.from({ length: count }, (_, n) => make(n));
}

export function words(count: number): string {
  return times(count, () => WORDS[chance.below(WORDS.length)]).join(' ');
}

export async function say({ ben }: Stage, text: string, replyTo?: MessageId): Promise<MessageId> {
  return valueOf(await ben.messages.sendText({ text, replyTo }));
}

/** Waits by CSS selectors only: a query by role or text would be among the longest tasks. */
export function shown({ app }: Stage, selector: string): Promise<void> {
  return app.page.locator(selector).first().waitFor({ state: 'attached' });
}

export function press({ app }: Stage, selector: string): Promise<void> {
  return app.page.locator(selector).dispatchEvent('click');
}

export function rowOf(id: MessageId | undefined): string {
  return `[data-message="${id}"][data-seq]`;
}
