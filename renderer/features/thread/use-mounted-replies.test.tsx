/** Which rows of a long thread are mounted, frame by frame. */
import { act, render } from '@testing-library/react';
import { createRef, useImperativeHandle, useRef } from 'react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useMountedReplies } from './use-mounted-replies.ts';

const handle = createRef<(at: number) => void>();
const mountAt = (at: number): void => handle.current?.(at);

function Thread({ first, count }) {
  const list = useRef(null);
  const messages = Array.from({ length: count }, (_, n) => ({ id: `${first + n}` }));
  const replies = useMountedReplies(list, messages, false);
  useImperativeHandle(handle, () => replies.mountAt);
  return (
    <div ref={list}>
      {replies.mounted.map(({ id }) => (
        <div key={id} className="list-slot" data-id={id} />
      ))}
    </div>
  );
}

const mounted = () =>
  [...document.querySelectorAll('.list-slot')].map((slot) => Number(slot.dataset.id));
const nextFrame = () => act(() => void vi.advanceTimersToNextFrame());

function settle() {
  for (let frame = 0; frame < 20; frame++) nextFrame();
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('after jumps in two frames in a row, few rows are mounted, and then the whole margins', () => {
  const { unmount } = render(<Thread first={0} count={1_000} />);
  settle();
  const whole = mounted().length;
  act(() => mountAt(300));
  expect(mounted().length).toBeLessThan(whole / 2);
  act(() => {
    mountAt(600);
    vi.advanceTimersToNextFrame();
  });
  settle();
  expect(mounted()).toHaveLength(whole);
  expect(mounted()).toContain(600);
  unmount();
});

test('a burst of replies does not unmount the row that the user reads', () => {
  const { rerender, unmount } = render(<Thread first={0} count={51} />);
  act(() => mountAt(30));
  settle();
  rerender(<Thread first={25} count={51} />);
  expect(mounted()).toContain(30);
  unmount();
});
