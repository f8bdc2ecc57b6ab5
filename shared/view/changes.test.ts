/** How edits, reactions, link previews, hidings and deletions change a message. */
import type { Payload } from '../record/payload.ts';
import type { PendingMessage } from './pending-message.ts';
import { contentAfterChanges, type MessageChange, rowAfter } from './changes.ts';
import { foldPending } from './fold-pending.ts';
import type { MessageRowContent, Row } from './row.ts';
import { expect, test } from 'vitest';

const about = { message: 'm' };
const deletion = (author: string): MessageChange => ({ ...about, kind: 'deletion', author });
const edit = (author: string, text: string): MessageChange => {
  return { ...about, kind: 'edit', author, text };
};
const reaction = (author: string, emoji: string, isOn = true): MessageChange => {
  return { ...about, kind: 'reaction', author, emoji, isOn };
};
const hiding = (author: string, isHidden = true): MessageChange => {
  return { ...about, kind: 'hiding', author, isHidden };
};
const linkPreview = {
  address: 'https://a.example',
  title: 'A',
  site: '',
  picture: new Uint8Array(0),
};
const preview = (author: string): MessageChange => {
  return { ...about, kind: 'link-preview', author, preview: linkPreview };
};
const text = { kind: 'text', text: 'Hi @Ben', mentions: [{ name: 'Ben', who: 'ben' }] } as const;
const { mentions: _, ...plain } = text;

test.each<[string, readonly MessageChange[], MessageRowContent]>([
  [
    'only its author gives it another text, the last one counts',
    [edit('ada', 'Hello'), edit('ben', 'Bye'), edit('ada', 'Hallo')],
    { ...plain, text: 'Hallo', isEdited: true },
  ],
  [
    'each person counts once for each emoji, and can take it back',
    [
      ...[reaction('ben', '👍'), reaction('ada', '👍'), reaction('ben', '👍')],
      ...[reaction('ben', '🎉'), reaction('ben', '🎉', false), reaction('cleo', '👍', false)],
    ],
    { ...text, reactions: [{ emoji: '👍', by: ['ben', 'ada'] }] },
  ],
  [
    'a reaction that is taken back leaves nothing',
    [reaction('ben', '👍'), reaction('ben', '👍', false)],
    text,
  ],
  [
    'only its author adds a preview, for an address that is there',
    [preview('ada'), edit('ada', 'Look: https://a.example'), preview('ben')],
    { ...plain, text: 'Look: https://a.example', isEdited: true, linkPreview },
  ],
  [
    'a preview goes with its address',
    [edit('ada', 'https://a.example'), preview('ada'), edit('ada', 'https://a.example/b')],
    { ...plain, text: 'https://a.example/b', isEdited: true },
  ],
  [
    'hidden twice, it is hidden by the first one',
    [hiding('cleo'), hiding('ben')],
    { kind: 'hidden', by: 'cleo' },
  ],
  [
    'shown again, it reads as its author has left it',
    [hiding('cleo'), edit('ada', 'Hello'), hiding('ben', false)],
    { ...plain, text: 'Hello', isEdited: true },
  ],
  [
    'its author can delete what is hidden',
    [hiding('cleo'), deletion('ada'), hiding('cleo', false)],
    { kind: 'erased' },
  ],
  ['only its author deletes it', [deletion('ben')], text],
  [
    'what is deleted comes back by nothing',
    [reaction('ben', '👍'), deletion('ada'), edit('ada', 'Hello'), reaction('ben', '👍')],
    { kind: 'erased' },
  ],
])('%s', (_, changes, after) => {
  expect(contentAfterChanges(text, 'ada', changes)).toEqual(after);
});

test('the same reaction of many members is counted once for each', () => {
  const crowd = Array.from({ length: 200 }, (_, n) => reaction(`person ${n}`, '👍'));
  const after = contentAfterChanges(text, 'ada', [...crowd, ...crowd]);
  expect(after.kind === 'text' && after.reactions?.[0]?.by.length).toBe(200);
});

function waiting(id: string, payload: Payload, part: Partial<PendingMessage> = {}): PendingMessage {
  return { id, author: 'ada', writtenAt: 7, provisionalSeq: null, payload, ...part };
}

test('pending messages are folded on top of the final rows', () => {
  const { changes, rows } = foldPending([
    waiting('a', { kind: 'text', text: 'Hello' }, { provisionalSeq: 1 }),
    waiting('b', { kind: 'text', text: 'Oops' }),
    waiting('c', { kind: 'deletion', message: 'b' }),
    waiting('d', { kind: 'deletion', message: 'z' }),
    waiting('e', { kind: 'text', text: 'Mine?', mayBeForged: true }),
    waiting('f', { kind: 'edit', message: 'a', text: 'Hi' }),
    waiting('g', { kind: 'reaction', message: 'a', emoji: '👍', isOn: true }, { author: 'ben' }),
    waiting('h', { kind: 'text', text: 'To you', replyTo: 'a' }),
  ]);
  const base = { author: 'ada', writtenAt: 7, provisionalSeq: null };
  const reactions = [{ emoji: '👍', by: ['ben'] }];
  expect(rows).toEqual([
    { ...base, id: 'a', provisionalSeq: 1, kind: 'text', text: 'Hi', isEdited: true, reactions },
    { ...base, id: 'b', kind: 'erased' },
    { ...base, id: 'e', kind: 'text', text: 'Mine?', mayBeForged: true },
    { ...base, id: 'h', kind: 'text', text: 'To you', replyTo: 'a', threadRoot: 'a' },
  ]);
  const old = {
    id: 'z',
    author: 'ada',
    writtenAt: 1,
    rowIndex: 3,
    seq: 4,
    protocolEventsBefore: null,
  } as const;
  const row: Row = { ...old, kind: 'text', text: 'Old' };
  expect(rowAfter(row, changes.get('z') ?? [])).toEqual({ ...old, kind: 'erased' });
  const others = { ...row, author: 'ben' };
  expect(rowAfter(others, changes.get('z') ?? [])).toEqual(others);
});

test('a reduced picture counts only from the author of a picture, and goes when that is hidden or deleted', () => {
  const picture = Uint8Array.of(1);
  const reduced = (author: string): MessageChange => ({
    ...about,
    kind: 'reduced-picture',
    author,
    picture,
  });
  const file = {
    digest: 'd',
    size: 9,
    media: 'picture',
    name: 'a',
    width: 1,
    height: 1,
    thumbnail: picture,
  } as const;
  const photo = { ...plain, file };
  const after = (what: MessageRowContent, ...changes: MessageChange[]) =>
    contentAfterChanges(what, 'ada', changes);
  expect(after(photo, reduced('ada'), edit('ada', 'Look'))).toMatchObject({
    reducedPicture: picture,
  });
  expect(after(photo, reduced('ben'))).toEqual(photo);
  expect(after(plain, reduced('ada'))).toEqual(plain);
  expect(after(photo, hiding('ben'), reduced('ada'))).toEqual({ kind: 'hidden', by: 'ben' });
  expect(after(photo, deletion('ada'), reduced('ada'))).toEqual({ kind: 'erased' });
});
