/** Tests that a rendered message has the signs that were typed, and no words of a spoiler. */
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { typedLines } from '../../../shared/markup/testing/typed-lines.ts';
import { MessageText } from './message-text.tsx';

afterEach(cleanup);

function rendered(text: string, program?: string): HTMLElement {
  const props = { text, program, unfolded: false, onToggle: () => undefined };
  return render(<MessageText {...props} />).container;
}

test('every single sign that was typed is shown', () => {
  for (const line of typedLines(300)) expect(rendered(line).textContent).toBe(line);
});

test('single marks style their words, and are dimmed', () => {
  const parts = rendered('*a* ~b~').querySelectorAll('.sign, em, s');
  expect(Array.from(parts, (part) => part.className || part.localName).join()).toBe(
    'sign,em,sign,sign,s,sign',
  );
});

test('a program’s text has no link to a message, and no invisible character', () => {
  expect(rendered('#1 echo $\u2063x$\u2063', 'CI').querySelector('p')?.innerHTML).toBe(
    '#1 echo $x$',
  );
});

test('collapsing a text does not uncover the spoiler that it cuts', () => {
  expect(rendered(`It was ||${'QQ\n'.repeat(30)}QQ||`).textContent).not.toContain('Q');
});
