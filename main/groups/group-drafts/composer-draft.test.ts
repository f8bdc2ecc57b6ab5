/** Persistence of the composer's text while it is being sent. */
import type { SendOutcome } from '../../../shared/model.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { ComposerDraft } from './composer-draft.ts';
import { beforeEach, expect, test } from 'vitest';

const rejection = err({ code: 'NOT_READY', message: 'closing', fatal: false } as const);

let stored: string;
let unsent: ComposerDraft;

beforeEach(() => {
  stored = '';
  const drafts = { draft: () => 'begun', saveDraft: (_: string, text: string) => (stored = text) };
  unsent = new ComposerDraft(drafts, '/group');
});

/** A send whose outcome the test decides. */
function send(text: string): (known: SendOutcome) => Promise<unknown> {
  let settle: (outcome: SendOutcome) => void = () => undefined;
  const outcome = new Promise<SendOutcome>((resolve) => {
    settle = resolve;
  });
  const kept = unsent.keepUntil(outcome, text);
  return (known) => {
    settle(known);
    return kept;
  };
}

test("the composer's text is the stored draft until the user types", () => {
  expect(unsent.text()).toBe('begun');
  unsent.setText('typed');
  expect([unsent.text(), stored]).toEqual(['typed', 'typed']);
});

test('a submitted text stays stored until it is accepted, but leaves the composer', async () => {
  const settle = send('hello');
  unsent.setText('');
  expect([unsent.text(), stored]).toEqual(['', 'hello']);
  await settle(ok('id'));
  expect([unsent.text(), stored]).toEqual(['', '']);
});

test('several submitted texts are stored in order, before what was typed since', async () => {
  const first = send('one');
  const second = send('two');
  unsent.setText('three');
  expect(stored).toBe('one\ntwo\nthree');
  await second(ok('id'));
  expect(stored).toBe('one\nthree');
  await first(ok('id'));
  expect(stored).toBe('three');
});

test('rejected texts return to the composer in order', async () => {
  const first = send('one');
  const second = send('two');
  unsent.setText('and more');
  await first(rejection);
  await second(rejection);
  expect([unsent.text(), stored]).toEqual(['one\ntwo\nand more', 'one\ntwo\nand more']);
  unsent.setText('as the composer has them');
  expect(stored).toBe('as the composer has them');
});
