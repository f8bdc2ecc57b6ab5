import { expect, test } from 'vitest';
import { confirmCommand } from './confirm-command.ts';

const [BEN, EVE, EVA] = ['b1', 'e1e2e3', 'e1e2e4'].map((start) => start.padEnd(64, '0'));
const right = (correction, key) => ({ correction, key, person: key });

function peerWith(rights) {
  const confirmed = [];
  const peer = {
    status: () => ({ members: [], unconfirmed: { confirmedBy: [], mayConfirm: true, rights } }),
    confirmation: { confirmMembers: async (asked) => ({ ok: confirmed.push(asked) > 0 }) },
  };
  return { confirmed, run: (argument) => confirmCommand(peer, argument) };
}

test('a listed right is the one that ends, even if the list has shifted since', async () => {
  const rights = [right('remove', BEN), right('dismiss', BEN), right('remove', EVE)];
  const { confirmed, run } = peerWith(rights);
  const names = (await run('')).slice(1, 3).map((line) => /[\w:]+/.exec(line)[0]);
  rights.unshift(right('remove', EVA));
  await run(`without ${names.join(' ')}`);
  expect(confirmed).toEqual([{ remove: [EVE], dismiss: [BEN], retire: [], revoke: [] }]);
});

test.each(['1', 'remove:e1e2', 'remove:b', 'dismiss:b100', 'remove:b100 remove:ffff', ''])(
  'nothing is confirmed without “%s”',
  async (names) => {
    const { confirmed, run } = peerWith([BEN, EVE, EVA].map((key) => right('remove', key)));
    expect((await run(`without ${names}`.trim())).join()).toContain('shows what it takes');
    expect(confirmed).toEqual([]);
  },
);
