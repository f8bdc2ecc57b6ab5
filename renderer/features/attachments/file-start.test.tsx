/** Which files show their first lines, and how much of them is read. */
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { fileStartOf } from './file-start.tsx';

afterEach(cleanup);

async function shown(name: string, content: string | Uint8Array) {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  const read = vi.fn(async (length: number) => bytes.slice(0, length));
  const { container } = render(await fileStartOf({ name, size: bytes.length }, read));
  const lines = Array.from(container.querySelectorAll('.file-lines > *'), (it) => it.textContent);
  return { container, lines, read };
}

test('the lines of a source file stay text', async () => {
  const { lines } = await shown('Fit.PY', '\ufeff\r\n## **Größe**\r\n\r\n\t<img src=x>\r\n');
  expect(lines).toEqual(['## **Größe**', '', '\t<img src=x>']);
});

test('a large file is read only at its start, which may end within a character', async () => {
  const { lines, read } = await shown('run.log', `${'€'.repeat(300)}\n`.repeat(1_000));
  expect(read.mock.calls).toEqual([[16 * 1024]]);
  expect(lines).toEqual([...Array(6).fill(expect.stringMatching(/^€{199,200}…$/)), '…']);
});

test.each([
  ['Latin-1', Uint8Array.of(0x47, 0x72, 0xf6, 0xdf, 0x65)],
  ['UTF-16', Uint8Array.of(0x48, 0, 0x69, 0)],
  ['blank lines', ' \n\n'],
  ['a private key', '-----BEGIN OPENSSH PRIVATE KEY-----\nabc'],
  ['a token', 'HOST=a\nAPI_TOKEN=abc'],
  ['a password', '{ "password": "abc" }'],
])('a text file with %s shows nothing', async (_, content) => {
  expect((await shown('notes.txt', content)).container.innerHTML).toBe('');
});

test.each([
  ...['.env', '.env.local', 'prod.env', '.env.txt', 'id_ed25519', 'id_rsa.txt', 'tls.key'],
  ...['tls.pem', 'secrets.yaml', 'credentials.json', 'ann_accessKeys.csv', 'Passwörter.txt'],
  ...['paper.pdf', 'plan.svg', 'py'],
])('%s is not read', async (name) => {
  const { container, read } = await shown(name, 'a,b\n1,2');
  expect([container.innerHTML, read.mock.calls]).toEqual(['', []]);
});

test.each(['environment.yml', 'monkeys.txt'])('%s is no secret', async (name) => {
  expect((await shown(name, 'a')).lines).toEqual(['a']);
});

test('a CSV file shows a table', async () => {
  const { container } = await shown('run.csv', 'a,b\n1,2');
  expect(Array.from(container.querySelectorAll('td'), (it) => it.textContent)).toEqual(['1', '2']);
});
