import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { useRef } from 'react';
import { afterEach, expect, test } from 'vitest';
import { useTypeToFocus } from './use-type-to-focus.ts';

afterEach(cleanup);

function Field() {
  const field = useRef(null);
  useTypeToFocus(field);
  return <textarea ref={field} />;
}

test.each([
  [['e']],
  [['Dead', 'e']],
  [['Dead', 'Shift', 'E']],
  [['Dead', ' ']],
  [[' ', 'Dead', 'Dead']],
])('of the keys %j, the last one moves the focus, because it enters the character', (keys) => {
  render(<Field />);
  const hasFocus = keys.map((key) => {
    fireEvent.keyDown(document.body, { key });
    return document.activeElement === screen.getByRole('textbox');
  });
  expect(hasFocus.indexOf(true)).toBe(keys.length - 1);
});
