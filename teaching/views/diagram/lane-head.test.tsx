/** A draft for a peer survives re-renders and is sent intact. */
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { type PeerSnapshot, EMPTY_PEER_SNAPSHOT } from '../../../shared/trace/peer-snapshot.ts';
import type { PeerActions } from '../peer-actions.ts';
import { LaneHead } from './lane-head.tsx';

afterEach(cleanup);

const lane = {
  id: 1,
  key: 'a',
  name: 'Ada',
  isTraced: true,
  snapshots: [],
  spans: [],
  healthSamples: [],
  deliveries: [],
};

/** Renders the head of Ada's lane; each trace event re-renders it. */
function showHead() {
  const said: string[] = [];
  const actions: PeerActions = {
    act: ({ text }) => void said.push(text),
    canPause: true,
    suggestText: () => 'hello',
  };
  const draw = (doing: PeerSnapshot['doing'], at: number) => (
    <LaneHead
      lane={lane}
      snapshot={{ ...EMPTY_PEER_SNAPSHOT, doing, at }}
      colour={0}
      nameOf={String}
      size="large"
      actions={actions}
    />
  );
  const { rerender } = render(draw('follows', 0));
  let at = 0;
  return {
    said,
    happen: (doing: PeerSnapshot['doing'] = 'follows') => rerender(draw(doing, ++at)),
  };
}

const say = () => screen.getByRole('button', { name: 'Say something as Ada' });

test('a draft is sent intact while events arrive', async () => {
  const { happen, said } = showHead();
  await userEvent.click(say());
  for (const letter of 'who brings bread?') {
    await userEvent.keyboard(letter);
    happen();
  }
  await userEvent.keyboard('{Enter}');
  expect(said).toEqual(['who brings bread?']);
});

test('an unfinished draft is kept, also while its peer is down', async () => {
  const { happen, said } = showHead();
  await userEvent.click(say());
  await userEvent.keyboard('see you');
  await userEvent.click(document.body);
  expect(screen.queryByRole('textbox')).toBeNull();
  await userEvent.click(say());
  happen('gone');
  await userEvent.keyboard('{ArrowRight} at six{Enter}');
  expect(said).toEqual([]);
  happen('follows');
  await userEvent.keyboard('{Enter}');
  expect(said).toEqual(['see you at six']);
});
