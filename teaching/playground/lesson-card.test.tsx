import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { LessonCard } from './lesson-card.tsx';
import { session } from './page-session.ts';
import { lessonRun } from './run/session.ts';

afterEach(cleanup);

test('a lesson does not offer that a crashed peer writes', async () => {
  session.show(lessonRun('quorum'));
  render(<LessonCard />);
  const writes = screen.getByRole<HTMLButtonElement>('button', { name: 'Ben writes' });
  expect(writes.disabled).toBe(false);
  await userEvent.click(screen.getByRole('button', { name: 'Crash Ben, then Cleo writes' }));
  expect(writes.disabled).toBe(true);
  act(session.undo);
  expect(writes.disabled).toBe(false);
});
