import { idOf, keyOf } from '../protocol/testing/entries.ts';
import { CLOCK_LEAD_MAX_MS } from '../record/hybrid-clock.ts';
import { orderBacklog, orderDecodedBacklog } from './backlog-order.ts';
import { answers, appoints, lets, removes, says } from './testing/log-builder.ts';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';

const CONTEXT = { self: keyOf(9), now: 1_000 };
const TEXT = { kind: 'text', text: '' };

function item(n, author, sentAt, { after = null, payload = TEXT } = {}) {
  return { id: idOf(n), author: keyOf(author), after: after && idOf(after), sentAt, payload };
}

const numbersOf = (items) => items.map(({ id }) => Number.parseInt(id.slice(-12), 16));
const order = (...items) => numbersOf(orderDecodedBacklog(items, CONTEXT));
const orderRecords = (...messages) =>
  numbersOf(orderBacklog(messages, { ...CONTEXT, personOf: (device) => device }));

describe('the order of a backlog', () => {
  test('interleaves authors by time, within author order', () => {
    const backdated = item(3, 1, 5, { after: 1 });
    expect(order(backdated, item(1, 1, 20), item(2, 2, 10), item(4, 2, 30, { after: 2 }))).toEqual([
      2, 1, 3, 4,
    ]);
  });

  test('puts a reply behind its parent, and a message behind the admission of its author', () => {
    expect(orderRecords(answers(1, 2, 5, 'yes'), says(5, 1, 'well?'))).toEqual([5, 1]);
    expect(orderRecords(says(1, 2, 'hello'), lets(5, 1, 2))).toEqual([5, 1]);
  });

  test('puts a removal first, but behind the admission and the appointment that it needs', () => {
    const backlog = [
      says(1, 5, 'a'),
      lets(2, 1, 3),
      appoints(3, 6, 2),
      says(4, 3, 'b'),
      removes(9, 2, 3),
    ];
    expect(orderRecords(...backlog)).toEqual([1, 2, 3, 9, 4]);
  });

  test('puts a removal first together with its replacement record', () => {
    const replacement = item(2, 1, 30, { payload: { kind: 'replacement', who: keyOf(4) } });
    const removal = item(3, 1, 30, { after: 2, payload: { kind: 'removal', who: keyOf(3) } });
    expect(order(item(1, 3, 10), replacement, removal)).toEqual([2, 3, 1]);
  });

  test('lets a closing overtake a backdated pick, but not one that arrived before it', () => {
    const pick = { payload: { kind: 'pick', message: idOf(1), option: 1, isOn: true } };
    const closing = { after: 1, payload: { kind: 'closing', message: idOf(1), asAdmin: false } };
    expect(
      order(item(1, 1, 1), item(2, 2, 20, pick), item(3, 1, 30, closing), item(4, 3, 25, pick)),
    ).toEqual([1, 2, 3, 4]);
    expect(order(item(1, 1, 1), item(3, 1, 30, closing), item(4, 3, 10, pick))).toEqual([1, 3, 4]);
  });

  test('clamps a time that no clock follows to before the next own message', () => {
    const far = item(2, 1, 2 * CLOCK_LEAD_MAX_MS);
    expect(order(far, item(1, 9, 50), item(3, 2, 60))).toEqual([2, 1, 3]);
  });

  test('a reader with a slow clock puts a question before the answer that arrived first', () => {
    const [question, answer] = [item(1, 1, 5_000), item(2, 2, 5_001)];
    expect(order(answer, item(3, 9, 5_002), question)).toEqual([1, 2, 3]);
    const atWallTime = item(3, 9, 900);
    expect(order(answer, atWallTime, question)).toEqual([3, 1, 2]);
  });

  test('goes by the signed time, not by one that was corrected for display', () => {
    expect(order({ ...item(1, 1, 30), writtenAt: 10 }, item(2, 2, 20))).toEqual([2, 1]);
  });

  test('a revocation does not wait for a text of its author that a fast clock has postdated', () => {
    const revocation = { after: 2, payload: { kind: 'revocation', inviteKey: 'i' } };
    const admission = { payload: { kind: 'admission', joiner: keyOf(5), invite: { key: 'i' } } };
    const admin = [item(1, 1, 900), item(2, 1, 10, { after: 1 }), item(3, 1, 20, revocation)];
    expect(order(item(4, 2, 30, admission), ...admin)).toEqual([1, 2, 3, 4]);
  });

  test('keeps a topic assignment directly before its message, and behind its topic', () => {
    const opening = item(4, 3, 40, {
      payload: { kind: 'topic', verb: 'open', topic: 't', name: 'T' },
    });
    const assignment = item(1, 1, 10, { payload: { kind: 'topic-assignment', topic: 't' } });
    expect(order(assignment, item(2, 2, 45), item(3, 1, 50, { after: 1 }), opening)).toEqual([
      4, 2, 1, 3,
    ]);
  });

  test('loses nothing and keeps author order, whatever the messages refer to', () => {
    const drawn = fc.array(
      fc.tuple(fc.integer({ min: 7, max: 9 }), fc.nat(2_000), fc.nat(30), fc.nat(2)),
      { maxLength: 30 },
    );
    const property = fc.property(drawn, (rows) => {
      const last = new Map();
      const items = rows.map(([author, sentAt, target, kind], i) => {
        const payload = [
          { ...TEXT, replyTo: idOf(target) },
          { kind: 'topic-assignment', topic: 't' },
          { kind: 'closing', message: idOf(target) },
        ][kind];
        const made = item(i + 1, author, sentAt, { after: last.get(author) ?? null, payload });
        last.set(author, i + 1);
        return made;
      });
      const ordered = orderDecodedBacklog(items.toReversed(), CONTEXT);
      for (const author of [7, 8, 9].map(keyOf)) {
        const isTheirs = (one) => one.author === author;
        expect(ordered.filter(isTheirs)).toEqual(items.filter(isTheirs));
      }
    });
    fc.assert(property, { seed: 1 });
  });

  test('orders a chain of 20,000 that arrives backwards', () => {
    const chain = Array.from({ length: 20_000 }, (_, i) => item(i + 1, 1, 0, { after: i || null }));
    expect(numbersOf(orderDecodedBacklog(chain.toReversed(), CONTEXT))).toEqual(numbersOf(chain));
  });
});
