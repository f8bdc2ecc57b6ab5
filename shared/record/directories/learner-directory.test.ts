/** Who may say that a member is a learner, which learner keeps an id, and who may forbid learners. */
import { keyOf, memberOf, messageOf } from '../../protocol/testing/entries.ts';
import { LearnerDirectory } from './learner-directory.ts';
import { BROWSER_POLICY, decodeValue, encodeValue, LEARNER } from '../record-types.ts';
import { encodeRecord } from '../record.ts';
import { expect, test } from 'vitest';

const [ADMIN, ADMITTER, MIA, NOOR, OUTSIDER] = [1, 2, 3, 4, 5];
const admission = messageOf(100, ADMITTER);
let count = 0;

function directory(hasValidSignature = true): LearnerDirectory {
  const isAuthorised = (key: string): boolean => key !== keyOf(OUTSIDER);
  const rights = {
    admins: new Set([keyOf(ADMIN)]),
    admittedDevices: new Map([[keyOf(MIA), { admission: null, seq: 2, record: admission }]]),
    isFinalAdmin: (key: string) => key === keyOf(ADMIN),
    isAuthorisedByFinalLog: isAuthorised,
    isAuthorised,
  };
  return new LearnerDirectory(
    () => hasValidSignature,
    () => rights,
  );
}

function record(by: number, type: number, content: Uint8Array, after: string | null = null) {
  const proof = { leafIndex: 0, path: new Uint8Array(0), signature: new Uint8Array(64) };
  const body = encodeRecord({ type, salt: new Uint8Array(16), content }, proof);
  return { ...messageOf(++count, by), after, body, seq: count };
}

function says(
  by: number,
  who: number,
  { id = who, isLearner = true, after = null as string | null } = {},
) {
  return record(
    by,
    LEARNER,
    encodeValue(LEARNER, { member: { ...memberOf(who), id }, isLearner }),
    after,
  );
}

test.each([
  ['the member itself', true, says(MIA, MIA)],
  ['its admitter, right after the admission', true, says(ADMITTER, MIA, { after: admission.id })],
  ['its admitter, later', false, says(ADMITTER, MIA)],
  ['an admin', false, says(ADMIN, MIA, { after: admission.id })],
  ['a peer that is no member, about itself', false, says(OUTSIDER, OUTSIDER)],
])('a record by %s counts: %s', (_, counts, message) => {
  const [pending, final] = [directory(), directory()];
  pending.applyPending(message);
  final.applyFinal(message);
  expect([pending.all.size, final.all.size]).toEqual(counts ? [1, 1] : [0, 0]);
});

test('a forged or malformed record has no effect', () => {
  expect(directory(false).applyFinal(says(MIA, MIA))).toBe(false);
  expect(directory().applyFinal(record(MIA, LEARNER, Uint8Array.of(1)))).toBe(false);
  expect(decodeValue(LEARNER, new Uint8Array(0))).toBeNull();
});

test('the admitter does not overrule the member', () => {
  const learners = directory();
  learners.applyFinal(says(MIA, MIA, { isLearner: false }));
  learners.applyFinal(says(ADMITTER, MIA, { after: admission.id }));
  expect(learners.has(keyOf(MIA))).toBe(false);
});

test('the first final record binds an id, until that learner takes another', () => {
  const learners = directory();
  learners.applyPending(says(NOOR, NOOR, { id: 7 }));
  expect(learners.memberWithId(7)).toBeNull();
  learners.applyFinal(says(MIA, MIA, { id: 7 }));
  learners.applyFinal(says(NOOR, NOOR, { id: 7 }));
  expect(learners.memberWithId(7)).toBe(keyOf(MIA));
  learners.applyFinal(says(MIA, MIA, { id: 8 }));
  expect([learners.memberWithId(7), learners.memberWithId(8)]).toEqual([null, keyOf(MIA)]);
});

test('only an admin forbids learners, with or without a quorum', () => {
  const learners = directory();
  const policy = (by: number, isAllowed: boolean) =>
    record(by, BROWSER_POLICY, encodeValue(BROWSER_POLICY, { isAllowed }));
  learners.applyPending(policy(MIA, false));
  learners.applyFinal(policy(MIA, false));
  expect(learners.areBrowsersForbidden).toBe(false);
  learners.applyFinal(policy(ADMIN, false));
  expect(learners.areBrowsersForbidden).toBe(true);
  learners.applyPending(policy(ADMIN, true));
  expect(learners.areBrowsersForbidden).toBe(false);
});
