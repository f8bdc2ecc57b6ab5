/** A start on a log or a folder that holds a long name cut to 64 bytes. */
import { votersIn } from '../../../shared/protocol/wire/entry-codec.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { finalAt, linkOf, linkPeer, startPeer, startVoter, until } from '../testing/peers.ts';
import type { Peer } from './peer.ts';
import { expect, test } from 'vitest';

const [CUT, WHOLE] = [`${'ศ'.repeat(20)}…`, 'ศ'.repeat(30)];

/** The log's name records and the names of peer 1 in its voter sets, once `writer` is a voter as `name` and its records are final. */
async function namesAfter(writer: Peer, name: string) {
  const read = async () => {
    const entries = await writer.history.entries(1, 1_000);
    const records = entries
      .flatMap(({ body, kind }) => (kind === 'message' ? payloadOf(body) : []))
      .flatMap((payload) => (payload.kind === 'member-name' ? payload.name : []));
    const voters = entries.flatMap((entry) => (entry.kind === 'voters' ? votersIn(entry) : []));
    return { records, voters: voters.filter(({ id }) => id === 1).map((voter) => voter.name) };
  };
  await until(async () => expect((await read()).voters.at(-1)).toBe(name));
  await finalAt(writer, writer.messages.sendText({ text: 'last' }));
  return read();
}

test('a cut name in the voter set is completed once, and one in the folder renames nobody back', async () => {
  const host = await startPeer(2);
  const { data, peer } = await startVoter(1, { inviteLink: await linkOf(host.peer), name: CUT });
  await peer.close();
  const completed = await startVoter(1, { data, name: WHOLE });
  expect(await namesAfter(completed.peer, WHOLE)).toEqual({
    records: [WHOLE],
    voters: [CUT, WHOLE],
  });
  await completed.peer.close();
  const cut = await startVoter(1, { data, name: CUT });
  expect((await namesAfter(cut.peer, CUT)).records).toEqual([WHOLE]);
});

test('a linked device that the voter set lists under its cut name keeps the name of its person', async () => {
  const host = await startPeer(2, { name: 'Ada' });
  const { data, peer } = await linkPeer(1, host.peer, { name: CUT });
  await peer.close();
  const again = await startVoter(1, { data, name: WHOLE });
  expect((await namesAfter(again.peer, WHOLE)).records).toEqual([]);
});
