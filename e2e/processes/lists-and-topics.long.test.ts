/** Lists and topics on real peers, through the JSON interface. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import type { PeerProcess } from './peer-process.ts';

let cluster: Cluster;

beforeAll(async () => {
  cluster = await Cluster.start(3);
});

afterAll(() => cluster.close());

/** Peer 1 is the admin, and peer 3 leads. */
const peer = (id: number): PeerProcess => cluster.peer(id);

async function says(id: number, command: object): Promise<string> {
  const message = await peer(id).say(command);
  await cluster.allFinal([message]);
  return message;
}

async function refusal(id: number, command: object): Promise<string> {
  const answer = await peer(id).ask(command);
  return answer.event === 'error' ? answer.message : answer.event;
}

async function keyOf(id: number): Promise<string> {
  return (await peer(id).event('ready')).key;
}

test('only authorised members change a list, and deleting it erases its options on every disk', async () => {
  const options = [{ label: 'Car', seats: 1 }, 'Train'];
  const message = await says(2, { cmd: 'list', text: 'How do you come?', options });
  await says(3, { cmd: 'pick', message });
  await says(1, { cmd: 'pick', message });
  const added = await says(2, { cmd: 'add-option', message, label: 'Zeppelin' });
  await says(2, { cmd: 'pick', message, option: 3 });
  expect([
    await refusal(3, { cmd: 'add-option', message, label: 'Boat' }),
    await refusal(3, { cmd: 'close-list', message }),
    await refusal(3, { cmd: 'pick', message, option: 4 }),
    await refusal(3, { cmd: 'pick', message, option: 'Car' }),
    await refusal(3, { cmd: 'list', text: 'Nothing to pick' }),
  ]).toEqual([
    'only its author adds options to a list',
    'only its author and admins can close a list',
    'that list has no option 4',
    '"option" is a whole number',
    'a list has 1 to 100 options',
  ]);
  await says(1, { cmd: 'close-list', message });
  expect(await refusal(3, { cmd: 'pick', message, on: false })).toBe('that list is closed');
  expect(await refusal(2, { cmd: 'edit', message, text: 'Who pays?' })).toBe('that list is closed');
  expect(await refusal(2, { cmd: 'delete', message: added })).toMatch(/only with its list/);
  // The author finds its added option again after a restart.
  await peer(2).kill();
  await cluster.startPeer(2);
  const result = {
    closed: true,
    options: [
      { label: 'Car', seated: [await keyOf(3)], line: [await keyOf(1)] },
      { label: 'Train', seated: [], line: [] },
      { label: 'Zeppelin', seated: [await keyOf(2)], line: [] },
    ],
  };
  await says(3, { cmd: 'send', text: 'All are here again' });
  for (const each of cluster.running())
    expect(await each.ask({ cmd: 'result', message })).toMatchObject(result);
  expect(cluster.isOnDisk('Zeppelin')).toBe(true);
  await says(2, { cmd: 'delete', message });
  await peer(1).until('the option is gone', () => !cluster.isOnDisk('Zeppelin'));
  expect(await refusal(1, { cmd: 'result', message })).toBe('that message is no list');
});

test('two members who open the same topic at once get one, and only authorised members change it', async () => {
  const said = await Promise.all([
    peer(2).say({ cmd: 'send', text: 'Who drives?', topic: 'Trip' }),
    peer(3).say({ cmd: 'send', text: 'When do we go?', topic: 'trip' }),
  ]);
  await cluster.allFinal(said);
  const { topics = [] } = await peer(1).status();
  expect(topics).toHaveLength(1);
  const topic = topics[0]?.id;
  expect(peer(1).final.filter(({ message }) => said.includes(message))).toMatchObject([
    { topic },
    { topic },
  ]);
  expect(await refusal(3, { cmd: 'move', message: said[0], topic: 'Food' })).toBe(
    'only its author and admins can move a message',
  );
  expect(await refusal(3, { cmd: 'send', text: '', topic: 'Food' })).toBe('there is no text in it');
  await says(1, { cmd: 'rename-topic', topic: 'trip', name: 'Lake' });
  await says(1, { cmd: 'close-topic', topic });
  expect(await refusal(2, { cmd: 'send', text: 'Too late', topic: 'lake' })).toBe(
    'that topic is closed',
  );
  await says(2, { cmd: 'send', text: 'The old name is free', topic: 'Trip' });
  await peer(1).kill();
  await cluster.startPeer(1);
  await peer(1).statusWhere('both topics', (status) => status.topics?.length === 2);
  expect((await peer(1).status()).topics).toMatchObject([
    { id: topic, name: 'Lake', isClosed: true },
    { name: 'Trip', isClosed: false },
  ]);
});
