/** Searches all that a newcomer and a returning member receive, report and store for the content of deleted messages. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { sendPhoto } from '../../main/peer/mailbox/scenarios/testing/photos.ts';
import {
  finalTexts,
  namesAt,
  openedWith,
  type Person,
  quit,
  requestToJoin,
  World,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import type { Transport } from '../../main/peer/network/transport.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  startPeer,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { network } from '../../main/platform/network.ts';
import { webpOfSize } from '../../shared/files/testing/samples.ts';

const PARTS = ['caption', 'edit', 'file', 'name', 'preview', 'reduced', 'text'];

/** Writes one of each part, marked `MARK-PART`. Returns the messages. */
async function writeAll(peer: Peer, mark: string): Promise<readonly string[]> {
  const address = 'https://a.example/b';
  const message = valueOf(await peer.messages.sendText({ text: `${mark}-text ${address}` }));
  const preview = { address, title: `${mark}-preview`, site: '', picture: new Uint8Array(0) };
  valueOf(await peer.messages.addLinkPreview({ message, preview }));
  valueOf(await peer.messages.editMessage({ message, text: `${mark}-edit ${address}` }));
  const reduced = webpOfSize(640, 480, 1024, `${mark}-reduced `);
  const photo = await sendPhoto(peer, `${mark}-caption`, reduced);
  const file = await sendFile(peer, Buffer.from(`${mark}-file`), { name: `${mark}-name.bin` });
  return [message, photo, file];
}

async function deleteAll(peer: Peer, messages: readonly string[]): Promise<void> {
  for (const message of messages) await finalAt(peer, peer.messages.deleteMessage({ message }));
  await finalAt(peer, peer.messages.sendText({ text: 'the end' }));
}

function partsIn(bytes: readonly string[], mark: string): readonly string[] {
  const all = bytes.join('');
  return PARTS.filter((part) => all.includes(`${mark}-${part}`));
}

function storedIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => readFileSync(join(parentPath, name), 'latin1'));
}

function reportedIn(events: readonly object[]): readonly string[] {
  const asText = function (this: object, key: string, value: unknown) {
    return this[key] instanceof Uint8Array ? Buffer.from(this[key]).toString('latin1') : value;
  };
  return events.map((event) => JSON.stringify(event, asText));
}

/** A transport that keeps what arrives on each connection. The virtual host's connections are not encrypted. */
function wiretap() {
  const connections: { text: string }[] = [];
  const tap = ({ stream }): void => {
    const [connection, push] = [{ text: '' }, stream.push.bind(stream)];
    connections.push(connection);
    stream.push = (bytes) => {
      connection.text += bytes?.toString('latin1') ?? '';
      return push(bytes);
    };
  };
  const createTransport = (): Transport => {
    const transport = network.createTransport();
    return {
      listen: (at, owner) =>
        transport.listen(at, {
          ...owner,
          accepted: (channel, slot) => {
            tap(channel);
            owner.accepted(channel, slot);
          },
        }),
      dial: async (...args) => {
        const dialled = await transport.dial(...args);
        if (dialled.ok) tap(dialled.value);
        return dialled;
      },
      close: () => transport.close(),
    };
  };
  return { createTransport, received: () => connections.map(({ text }) => text) };
}

/** Waits for the end of the conversation and for the files that were kept. */
async function readToEnd(peer: Peer, [, ...files]: readonly string[]): Promise<void> {
  await until(async () => {
    expect(await finalTexts(peer)).toContain('the end');
    for (const { localBytes, size } of files.map((id) => peer.files.stateOf(id)))
      expect(localBytes).toBe(size);
  }, 120_000);
}

describe.each(['its author', 'an admin'])('what %s has deleted', (deleter) => {
  test('reaches no newcomer and no returning member over a connection, and leaves every disk', async () => {
    const world = await World.create();
    const [ada, ben, cleo] = await world.threeVoters();
    const dan = world.person(4, 'Dan');
    const [admin, author] = [await ada.start(), await ben.start()];
    const [secret, kept] = [await writeAll(author, 'secret'), await writeAll(author, 'kept')];
    await finalAt(admin, author.messages.sendText({ text: 'written' }));
    await until(() => expect(partsIn(storedIn(ada.data), 'secret')).toEqual(PARTS));
    await deleteAll(deleter === 'an admin' ? admin : author, secret);
    await readToEnd(author, kept);

    const inviteLink = await linkOf(admin);
    const arrivals = [[cleo, {}] as const, [dan, { inviteLink }] as const];
    for (const [person, given] of arrivals) {
      const { createTransport, received } = wiretap();
      const peer = await person.start({ ...given, createTransport, mailbox: undefined });
      await readToEnd(peer, kept);
      const bytes = [received(), reportedIn(person.events), storedIn(person.data)];
      expect(bytes.map((one) => partsIn(one, 'secret'))).toEqual([[], [], []]);
      expect([received(), storedIn(person.data)].map((one) => partsIn(one, 'kept'))).toEqual([
        PARTS,
        PARTS,
      ]);
    }
    await until(() =>
      expect([ada, ben].map(({ data }) => partsIn(storedIn(data), 'secret'))).toEqual([[], []]),
    );
  });

  test('is in no later letter, and neither a newcomer nor a returning member reports or keeps it', async () => {
    const world = await World.withFileServers();
    const [ada, ben] = await world.pairByMail();
    const [cleo, dan] = [world.person(3, 'Cleo'), world.person(4, 'Dan')];
    const admit = async (guest: Person, inviteLink: string): Promise<void> => {
      await requestToJoin(guest, inviteLink);
      const host = await ada.startAndRead();
      await until(() => expect(namesAt(host)).toContain(guest.name));
      await quit(host);
    };
    let peer = await ada.startAndRead();
    const inviteLink = valueOf(await peer.membership.makeInvite({ until: 0, uses: 2 })).link;
    await quit(peer);
    await admit(cleo, inviteLink);
    peer = await cleo.start({ inviteLink });
    await until(() => expect(peer.status().mailbox?.state).toBe('on'));
    await quit(peer);

    peer = await ben.startAndRead();
    const [secret, kept] = [await writeAll(peer, 'secret'), await writeAll(peer, 'kept')];
    await quit(peer);
    peer = await ada.startAndRead();
    await until(() => expect(partsIn(storedIn(ada.data), 'secret')).toEqual(PARTS));
    await quit(peer);
    const blobs = (): number => world.servers[0].blobs.size;
    expect(blobs()).toBe(4);

    const posted = world.watch();
    peer = await (deleter === 'an admin' ? ada : ben).startAndRead();
    for (const message of secret) valueOf(await peer.messages.deleteMessage({ message }));
    valueOf(await peer.messages.sendText({ text: 'the end' }));
    await quit(peer);
    await admit(dan, inviteLink);
    await quit(await ben.startAndRead());
    expect(blobs()).toBe(2);

    for (const [person, given] of [[cleo, {}] as const, [dan, { inviteLink }] as const]) {
      peer = await person.start(given);
      await readToEnd(peer, kept);
      await quit(peer);
      // The returning member can still open the letters from before the deletion.
      const letters = openedWith(await person.keys(), person === dan ? world.events : posted());
      const bytes = [letters, reportedIn(person.events), storedIn(person.data)];
      expect(bytes.map((one) => partsIn(one, 'secret'))).toEqual([[], [], []]);
      expect(partsIn(storedIn(person.data), 'kept')).toEqual(PARTS);
      if (person === dan) expect(partsIn(letters, 'kept')).toContain('text');
    }
    expect([ada, ben].map(({ data }) => partsIn(storedIn(data), 'secret'))).toEqual([[], []]);
  });
});

test('a text that is deleted without a quorum does not reach the member who restores it', async () => {
  const ada = (await startPeer(1)).peer;
  const { data, peer: ben } = await joinPeer(2, ada);
  await ben.close();
  await until(() => expect(ada.status().established).toBe(false));
  const message = valueOf(await ada.messages.sendText({ text: 'secret-text' }));
  valueOf(await ada.messages.deleteMessage({ message }));
  const last = valueOf(await ada.messages.sendText({ text: 'kept-text' }));
  const { createTransport, received } = wiretap();
  await finalAt((await startPeer(2, { data, createTransport })).peer, last);
  expect(['secret', 'kept'].map((mark) => partsIn(received(), mark))).toEqual([[], ['text']]);
});
