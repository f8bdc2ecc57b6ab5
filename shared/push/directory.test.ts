import type { Message } from '../protocol/types.ts';
import { encodeValue, PUSH } from '../record/record-types.ts';
import { SALT_BYTES, SIGNATURE_BYTES } from '../record/record.ts';
import { PushDirectory } from './directory.ts';
import { expect, test } from 'vitest';

const [MIA, ADA] = ['11'.repeat(32), '22'.repeat(32)] as const;

function record(id: string, content: Uint8Array): Message {
  const head = new Uint8Array(3 + SIGNATURE_BYTES + SALT_BYTES);
  return { id, author: MIA, body: Uint8Array.of(PUSH, ...head, ...content) } as Message;
}

const sealed = (byte: number) => ({
  fingerprint: '33'.repeat(32),
  recipients: [ADA],
  envelope: Uint8Array.of(byte),
});
const subscribing = (byte: number) =>
  record(`${byte}`, encodeValue(PUSH, { sealed: sealed(byte) }));

test('the commit of an older record does not undo a pending one', () => {
  const directory = new PushDirectory(() => true);
  directory.applyPending(subscribing(1));
  directory.applyPending(subscribing(2));
  directory.applyFinal(subscribing(1));
  expect(directory.all.get(MIA)).toEqual(sealed(2));
  directory.applyFinal(subscribing(2));
  directory.applyFinal(subscribing(3));
  expect(directory.all.get(MIA)).toEqual(sealed(3));
});

test.each([[encodeValue(PUSH, { sealed: null })], [Uint8Array.of(1, 2, 3)]])(
  'an empty or malformed record withdraws, unless it is forged',
  (content) => {
    const directory = new PushDirectory(({ id }) => id !== 'forged');
    directory.applyFinal(subscribing(1));
    directory.applyFinal(record('forged', content));
    expect(directory.all.size).toBe(1);
    directory.applyFinal(record('own', content));
    expect(directory.all.size).toBe(0);
  },
);
