/** Lists, topics, events, pins and devices through the JSON interface, and in the exports. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { PLACE, photoOf } from '../../shared/files/testing/photo.ts';
import { Cluster } from './cluster.ts';
import { reads } from './fixtures/mailbox.ts';
import { commit } from './fixtures/restore.ts';
import { cliPath, type PeerProcess } from './peer-process.ts';

function newGroup(): Cluster {
  const group = new Cluster();
  onTestFinished(() => group.close());
  return group;
}

function run(...args: string[]) {
  const env = { ...process.env, LC_ALL: 'en_US' };
  return spawnSync(process.execPath, [cliPath, ...args], { encoding: 'utf8', env, input: '' });
}

describe('in a group of three', () => {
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
    expect(await refusal(2, { cmd: 'edit', message, text: 'Who pays?' })).toBe(
      'that list is closed',
    );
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

  test('the result of a series has the picks of its next date, or of the one that is named', async () => {
    const series = { start: '2127-03-20T13:00Z', every: 'week', zone: 'UTC' };
    const message = await says(2, { cmd: 'list', text: 'Training', ...series });
    await says(3, { cmd: 'pick', message });
    await says(1, { cmd: 'pick', message, date: '2127-03-27' });
    for (const [id, date] of [[3], [1, '2127-03-27']])
      expect((await peer(2).ask({ cmd: 'result', message, date })).options[0].seated).toEqual([
        await keyOf(id),
      ]);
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
    expect(await refusal(3, { cmd: 'send', text: '', topic: 'Food' })).toBe(
      'there is no text in it',
    );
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
});

test('an event changes only for its author and admins, and is erased whole', async () => {
  const group = newGroup();
  const admin = await group.startPeer(3, []);
  const invite = ['--invite', await admin.invite()];
  let author = await group.startPeer(2, invite);
  const guest = await group.startPeer(1, invite);
  const says = async (peer, command) => {
    const message = await peer.say(command);
    await group.allFinal([message]);
    return message;
  };
  const event = { cmd: 'list', text: 'Regatta', start: '2127-03-27T13:00+01:00' };
  const message = await says(author, {
    ...event,
    end: '2127-03-27T14:00Z',
    place: 'Zanzibar',
    seats: 1,
  });
  const resultAt = (peer) => () => peer.ask({ cmd: 'result', message });
  await expect.poll(resultAt(admin)).toMatchObject({
    text: 'Regatta',
    start: '2127-03-27T12:00:00.000Z',
    end: '2127-03-27T14:00:00.000Z',
    place: 'Zanzibar',
    cancelled: false,
  });
  expect(guest.texts().at(-1)).toMatch(/^Regatta\n.*Mar 2127.* · Zanzibar$/);

  await says(author, { cmd: 'pick', message });
  await says(guest, { cmd: 'pick', message });
  await says(author, { cmd: 'pick', message, option: 2 });
  const { key } = await guest.event('ready');
  await expect
    .poll(() => author.final.flatMap(({ movedUp }) => movedUp ?? []))
    .toEqual([{ message, who: key }]);
  const { options } = await resultAt(guest)();
  expect(options[0]).toMatchObject({ label: 'Going', seated: [key] });
  expect((await resultAt(admin)()).options).toEqual(options);

  await says(author, { cmd: 'move-event', message, start: '2127-04-03' });
  await says(author, { cmd: 'edit', message, text: 'Race' });
  expect(await resultAt(admin)()).toMatchObject({
    text: 'Race',
    start: '2127-04-03',
    place: null,
    options,
  });

  const others = await says(admin, event);
  await expect
    .poll(() => author.ask({ cmd: 'cancel-event', message: others }))
    .toMatchObject({ reason: 'not-owner' });
  expect(await author.ask({ ...event, end: '2127-03-27T11:00Z' })).toMatchObject({
    message: 'the event ends before it starts',
  });
  await says(admin, { cmd: 'cancel-event', message });
  await expect.poll(resultAt(author)).toMatchObject({ cancelled: true, closed: true });
  await expect.poll(() => guest.texts().at(-1)).toMatch(/^Cancelled: /);

  const rule = { every: 'fortnight', zone: 'Europe/Berlin', until: '2127-04-30' };
  const first = { cmd: 'list', text: 'Training', start: '2127-03-18T18:00', seats: 6, ...rule };
  const series = { message: await says(admin, first) };
  await expect.poll(() => guest.ask({ cmd: 'result', ...series })).toMatchObject({ occurrence: 1 });
  await says(guest, { cmd: 'pick', ...series, date: '2127-04-01' });
  await says(admin, { cmd: 'cancel-event', ...series });
  await says(admin, { cmd: 'end-series', ...series, date: '2127-04-29' });
  await expect
    .poll(() => author.ask({ cmd: 'result', ...series }))
    .toMatchObject({
      ...rule,
      until: '2127-04-15',
      occurrence: 2,
      date: '2127-04-01',
      start: '2127-04-01T16:00:00.000Z',
      options: [{ seated: [key] }, {}, {}],
    });
  expect((await admin.ask({ ...first, zone: 'Berlin' })).message).toMatch(/IANA/);

  // The author finds its schedules again after a restart.
  await author.kill();
  author = await group.startPeer(2, []);
  expect(group.isOnDisk('Zanzibar')).toBe(true);
  await says(author, { cmd: 'delete', message });
  await expect.poll(() => group.isOnDisk('Zanzibar')).toBe(false);
});

test('a program pins, describes and sets pictures, and the exports have all of it', async () => {
  const group = newGroup();
  const ada = await group.startPeer(1);
  const ben = await group.startPeer(2);
  await group.settled();
  const folder = temporaryFolder();
  const file = join(folder, 'photo.jpg');
  writeFileSync(file, photoOf(64, 64));
  const message = await ben.say({ cmd: 'send', text: 'Booking <4711>' });
  await reads(ada, 'Booking <4711>');
  await ada.say({ cmd: 'pin', message });
  await ada.say({ cmd: 'description', text: 'Door code 4711' });
  await ada.say({ cmd: 'description', text: '3 to 5 July\n#1 forged line' });
  await ada.say({ cmd: 'picture', file });
  await ada.say({ cmd: 'group-picture', file });
  await commit(group, 1, ['done']);
  const { key, members, ...status } = await ada.status();
  expect(status).toMatchObject({
    pins: [{ message, by: key }],
    picture: { isHere: true, by: key },
  });
  expect(members[0]?.picture?.digest).toBe(status.picture?.digest);
  expect(ada.final).toContainEqual(expect.objectContaining({ pins: { message, on: true } }));
  expect(await ada.ask({ cmd: 'pin' })).toMatchObject({
    event: 'error',
    message: '"message" is missing',
  });
  const saved = join(folder, 'saved.jpg');
  await ada.ask({ cmd: 'save', message: status.picture?.message, to: saved });
  expect(readFileSync(saved, 'latin1')).not.toContain(PLACE);

  const exported = (name: string): string => {
    expect(run('export', join(folder, name), '--data', group.dataOf(1)).status).toBe(0);
    return readFileSync(join(folder, name), 'utf8');
  };
  const text = exported('chat.txt');
  expect(text).toContain('Description (peer_1): 3 to 5 July\n    #1 forged line');
  expect(text).toMatch(/^Pinned by peer_1: #\d+ peer_2: Booking <4711>$/m);
  expect(text).toContain('peer_1 pinned a message');
  const page = exported('chat.html');
  expect(page).toMatch(/class="pin">.*Booking &lt;4711&gt;/);
  expect(page.split(`data:image/jpeg;base64,${readFileSync(saved, 'base64')}`)).toHaveLength(3);
  expect(exported('chat.json')).toContain('"description":"3 to 5 July');
  expect(readFileSync(join(folder, 'chat.json'), 'utf8')).not.toContain('Door code');
  expect(run('verify', join(folder, 'chat.json')).status).toBe(0);
});

test('a program links, lists and retires a device, and the exports name the person', async () => {
  const group = newGroup();
  const laptop = await group.startPeer(9, ['--name', 'Ada']);
  await group.settled();
  const person = (await laptop.status()).key;
  const { link } = await laptop.ask({ cmd: 'link-device' });
  const phone = await group.startPeer(2, ['--device-link', link]);
  await commit(group, 2, ['from the phone']);
  const device = (await phone.status()).key;
  expect(laptop.final).toContainEqual(
    expect.objectContaining({ text: 'from the phone', author: device, person }),
  );
  expect(await phone.ask({ cmd: 'devices' })).toMatchObject({
    person,
    devices: [{ key: device, name: 'Ada', linkedBy: person }, { key: person }],
    invites: [{ device: 'link', used: 1 }],
  });

  const exported = (name: string): string => {
    const file = join(temporaryFolder(), name);
    expect(run('export', file, '--data', group.dataOf(9)).status).toBe(0);
    return file;
  };
  expect(await laptop.ask({ cmd: 'link-device', recovery: true })).toMatchObject({
    device: 'recovery',
  });
  await laptop.say({ cmd: 'retire', device, lost: true });
  expect(await phone.event('error', ({ code }) => code === 'REMOVED')).toMatchObject({
    message: expect.stringContaining('retired'),
  });
  const text = readFileSync(exported('chat.txt'), 'utf8');
  expect(text).toContain('Ada: from the phone');
  expect(text).not.toContain('Ada (2)');
  const file = exported('chat.json');
  expect(run('verify', file).status).toBe(0);
  const json = readFileSync(file, 'utf8');
  expect(json).toContain(`"author":"${device}","person":"${person}","text":"from the phone"`);
  writeFileSync(file, json.replaceAll(`"person":"${person}"`, `"person":"${'ab'.repeat(32)}"`));
  expect(run('verify', file).status).toBe(1);
});
