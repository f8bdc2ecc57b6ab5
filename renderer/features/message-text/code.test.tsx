/** Tests that syntax highlighting neither loses nor reinterprets text. */
import { cleanup, render, waitFor } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { Code } from './code.tsx';

afterEach(cleanup);

const TEXT = 'const a = "<img src=x>"; // b\n';

test('code in a supported language is highlighted, and its text is unchanged', async () => {
  const { container } = render(<Code text={TEXT} language="ts strict" />);
  expect(container.textContent).toBe(TEXT);
  const words = () => container.querySelector('.hljs-keyword')?.textContent;
  await waitFor(() => expect(words()).toBe('const'), { timeout: 20_000 });
  expect(container.textContent).toBe(TEXT);
  expect(container.querySelector('img')).toBeNull();
});

test.each([undefined, 'klingon'])('code in %s stays plain', (language) => {
  const { container } = render(<Code text={TEXT} language={language} />);
  expect(container.innerHTML).toBe(
    `<code>${TEXT.replaceAll('<', '&lt;').replaceAll('>', '&gt;')}</code>`,
  );
});
