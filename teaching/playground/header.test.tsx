import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { ThemeButton } from './header.tsx';

afterEach(() => {
  cleanup();
  delete document.documentElement.dataset['theme'];
});

test('the theme button knows the chosen theme after the language or the layout changes', async () => {
  const { rerender } = render(<ThemeButton key="en" />);
  await userEvent.click(screen.getByRole('button', { name: 'Dark colours' }));
  rerender(<ThemeButton key="de" />);
  await userEvent.click(screen.getByRole('button'));
  expect(document.documentElement.dataset['theme']).toBe('light');
});
