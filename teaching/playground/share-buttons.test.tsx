import { act, cleanup, render } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { session } from './page-session.ts';
import { freeRun } from './run/session.ts';
import { runToHash } from './run/share.ts';
import { ShareButtons } from './share-buttons.tsx';

afterEach(() => {
  cleanup();
  history.replaceState(null, '', location.pathname);
});

test('a run from a link keeps later actions when the language or the layout changes', () => {
  const run = freeRun(4);
  history.replaceState(null, '', `#${runToHash({ run, at: run.since })}`);
  const { rerender } = render(<ShareButtons key="wide" />);
  expect(session.store.getState().run).toEqual(run);
  act(() => session.act({ kind: 'say', host: 0, text: 'hello' }));
  rerender(<ShareButtons key="phone" />);
  expect(session.store.getState().run.acts).toHaveLength(1);
});

test('a link opens its run also if the address bar has it already', () => {
  const run = freeRun(3);
  render(<ShareButtons />);
  history.replaceState(null, '', `#${runToHash({ run, at: run.since })}`);
  act(() => session.show(freeRun(5)));
  act(() => void window.dispatchEvent(new Event('popstate')));
  expect(session.store.getState().run).toEqual(run);
});
