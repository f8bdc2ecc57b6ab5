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
