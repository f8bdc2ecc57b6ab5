import { expect, test } from 'vitest';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { hookMentionsOf, hookPayloadIn, hookTextOf } from './hook-payload.ts';

const ADA = { id: 1, key: 'a'.repeat(64), name: 'Ada', address: '', voter: true };

test.each([
  ['{"text":"a+b & c=d %"}', 'a+b & c=d %'],
  ['\ufeff{"text":"Grüße"}\r\n', 'Grüße'],
  ['channel=x&payload=%7B%22text%22%3A%22Gr%C3%BC%C3%9Fe+1%22%7D', 'Grüße 1'],
  ['payload={"text": "as typed for curl"}', 'as typed for curl'],
  ['{"text":"\\u001b[32mpassed\\u001b[0m\\u0000"}', 'passed'],
  ['{"attachments":[{"text":"\\u001b[31mFAIL\\u001b[0m: *all*"}]}', 'FAIL: **all**'],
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

const NOTICE = '\n\n[…] The rest was too long for one message.';

/** The text of a payload that is too long, without its notice. */
function keptOf(payload: object): string {
  const text = hookTextOf(hookPayloadIn(Buffer.from(JSON.stringify(payload))));
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(TEXT_BYTES_MAX);
  expect(text.slice(-NOTICE.length)).toBe(NOTICE);
  return text.slice(0, -NOTICE.length);
}

test.each([600, 20_000])('a list of %i alerts is cut behind a whole one', (count) => {
  const alert = (n: number) =>
    `Value: A=0\nLabels:\n - alertname = Down\n - instance = größe-${n}\nSource: https://grafana.example/alerting/${n}/view`;
  const text = Array.from({ length: count }, (_, n) => alert(n)).join('\n\n');
  const kept = keptOf({ attachments: [{ title: 'FIRING', text, color: '#D63232' }] });
  const alerts = kept.split('\n\n');
  expect(alerts[0]).toBe(`🔴 **FIRING**\n${alert(0)}`);
  expect(alerts.at(-1)).toBe(alert(alerts.length - 1));
  expect(kept.length).toBeGreaterThan(60_000);
});

test.each([
  ['words', { text: 'word '.repeat(20_000) }, /^(?:word )+word$/],
  ['emoji', { text: '👩‍🔬'.repeat(20_000) }, /^(?:👩‍🔬)+$/u],
  ['markup that grows', { text: '$x$ '.repeat(15_000) }, /^(?:`\$x\$` )+`\$x\$`$/],
  [
    'attachments',
    { attachments: Array.from({ length: 100_000 }, () => ({ text: 'down' })) },
    /^(?:down\n)+down$/,
  ],
  ['a progress meter', { text: `Backup\n${'step\r'.repeat(100_000)}\nDone` }, /^Backup\nstep$/],
])('%s: the cut splits nothing', (_, payload, pattern) => {
  expect(pattern.test(keptOf(payload))).toBe(true);
});

test('a code block that is cut is closed above the notice', () => {
  const text = `Log\n\`\`\`${'a line of the log\n'.repeat(5_000)}\`\`\``;
  const kept = keptOf({ text });
  expect(kept.slice(-22)).toBe('\na line of the log\n```');
  expect(parseText(kept + NOTICE).map(({ tag }) => tag)).toEqual(['p', 'pre', 'p']);
});

test('a text that just fits stays whole, also beside its copies and deep nesting', () => {
  const text = 'x'.repeat(TEXT_BYTES_MAX);
  const deep = '['.repeat(20_000) + ']'.repeat(20_000);
  const body = `{"text":"${text}","copy":"${text}","other":"${text}","deep":${deep}}`;
  expect(hookTextOf(hookPayloadIn(Buffer.from(body))) === text).toBe(true);
});
