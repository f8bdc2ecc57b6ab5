/** Tests of the now-playing bar. */
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { stopPlayback, usePlayer } from './audio/player.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { changeTo, conversationOf, snapshot, textRow } from '../../testing/samples.ts';

afterEach(() => {
  cleanup();
  stopPlayback();
});

test('playback stops when its own message is deleted, but not another', async () => {
  const rows = [textRow(1), textRow(2)] as const;
  const fake = createFakeBridge({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
  renderApp(fake);
  await screen.findByRole('textbox', { name: 'Message' });
  const song = { address: attachmentUrl('here', rows[0].id), title: 'Song.wav', isOn: true, at: 3 };
  act(() => usePlayer.setState({ ...song, isRowVisible: false }));
  const erase = (row: (typeof rows)[number]): void =>
    act(() => fake.emit('rows-changed', changeTo({ ...row, kind: 'erased' } as typeof row)));
  erase(rows[1]);
  screen.getByRole('region', { name: 'Song.wav' });
  erase(rows[0]);
  expect(screen.queryByRole('region', { name: 'Song.wav' })).toBeNull();
  expect(usePlayer.getState().address).toBeNull();
});

test('playback stops when its message disappears', async () => {
  const conversation = conversationOf([textRow(1)]);
  const gone = textRow(1, { kind: 'erased', isExpired: true, staysInThread: true });
  const fake = createFakeBridge({ snapshot: snapshot({ conversation }), far: [gone] });
  renderApp(fake);
  await screen.findByText('message 1');
  const song = { address: attachmentUrl('here', gone.id), title: 'Song.wav', isOn: true, at: 3 };
  act(() => usePlayer.setState({ ...song, isRowVisible: false }));
  const shift = { seq: 1, isShifted: true, removed: [1], elsewhere: [gone] };
  await act(async () => fake.emit('rows-changed', { ...changeTo(), ...shift }));
  await expect.poll(() => usePlayer.getState().address).toBeNull();
});
