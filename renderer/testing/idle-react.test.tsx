/** What a test may assume after it has waited. */
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useEffect, useState } from 'react';
import { afterEach, expect, test } from 'vitest';

afterEach(cleanup);

const STEPS = 100;

/** After a click, renders again and again, each time because of a promise. */
function Counter() {
  const [count, setCount] = useState(0);
  useEffect(() => {
    if (count > 0 && count < STEPS) void Promise.resolve(count + 1).then(setCount);
  }, [count]);
  return <button onClick={() => setCount(1)}>{count}</button>;
}

test('after a click, React has rendered all that follows from it', async () => {
  render(<Counter />);
  const button = screen.getByRole('button');
  await userEvent.click(button);
  expect(button.textContent).toBe(String(STEPS));
});
