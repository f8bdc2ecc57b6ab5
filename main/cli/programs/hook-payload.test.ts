import { expect, test } from 'vitest';
import { hookMentionsOf, hookPayloadIn, hookTextOf } from './hook-payload.ts';

const ADA = { id: 1, key: 'a'.repeat(64), name: 'Ada', address: '', voter: true };

test.each([
  ['{"text":"a+b & c=d %"}', 'a+b & c=d %'],
  ['\ufeff{"text":"Grüße"}\r\n', 'Grüße'],
  ['channel=x&payload=%7B%22text%22%3A%22Gr%C3%BC%C3%9Fe+1%22%7D', 'Grüße 1'],
  ['payload={"text": "as typed for curl"}', 'as typed for curl'],
  ['{"text":"\\u001b[32mpassed\\u001b[0m\\u0000"}', 'passed'],
  ['{"attachments":[{"text":"\\u001b[31mFAIL\\u001b[0m: *all*"}]}', 'FAIL: *all*'],
  ['{"text":"Backup\\r\\n 1 %\\r50 %\\r100 %\\ndone"}', 'Backup\n100 %\ndone'],
  ['{\n"text": "raw\nbreak\tand tab"\n}', 'raw\nbreak\tand tab'],
  ['{"attachments":[{"title":"a\\nb","title_link":"https://e.org"}]}', '**[a b](https://e.org)**'],
  ['{"text":"cut \\ud83d"}', 'cut \ufffd'],
])('reads %s', (body, text) => {
  expect(hookTextOf(hookPayloadIn(Buffer.from(body)))).toBe(text);
});

test.each([
  '',
  'hello',
  '[]',
  'null',
  '"text"',
  'payload=',
  '{"text":"Gr\xfc\xdfe"}',
  'payload={"text":"Gr%FC%DFe"}',
])('refuses %s', (body) => {
  expect(hookPayloadIn(Buffer.from(body, 'latin1'))).toBeNull();
});

const broadcast = { type: 'rich_text_section', elements: [{ type: 'broadcast', range: 'here' }] };

test.each([
  [{ text: '@Ada @all @channel' }, []],
  [{ text: '<!channel> @Ada @here' }, [{ name: 'channel', who: null }]],
  [{ text: '&lt;!channel&gt; @channel' }, []],
  [{ text: '`<!channel>`' }, []],
  [{ blocks: [{ type: 'rich_text', elements: [broadcast] }] }, [{ name: 'here', who: null }]],
  [{ text: '@Ada', link_names: true }, [{ name: 'Ada', who: ADA.key }]],
])('the mentions of %j', (payload, mentions) => {
  expect(hookMentionsOf(payload, hookTextOf(payload), [ADA])).toEqual(mentions);
});
