/**
 * `npx node bench/recent.ts`: how soon a newcomer to a long history reads the newest message. Generates the history (once, if
 * --data names a folder), and joins it with a second peer in this process. Options: --messages N, --data FOLDER.
 */
import './set-up.ts';
import { join } from 'node:path';
import { lastOf } from '../e2e/long-history.ts';
import { absentVoters, inviteLinkOf, prepareHistory, startPeer } from './local-peer.ts';
import { readBenchOptions } from './options.ts';
import { scratchFolder } from './scratch.ts';

const { data, messages } = readBenchOptions({ counts: { messages: 1_000_000 }, texts: ['data'] });
const scratch = scratchFolder();
const folder = data ?? join(scratch, 'member');
const last = lastOf(messages);
const newest = await prepareHistory(folder, messages);

const dial = await absentVoters();
const member = await startPeer({ id: 1, data: folder, dial });
const inviteLink = await inviteLinkOf(member, 1);

const begun = performance.now();
const report = (what: string): void =>
  console.log(`${what.padEnd(50)} ${(performance.now() - begun).toFixed(0)} ms`);
const loaded = Promise.withResolvers<void>();
const newcomer = await startPeer(
  { id: 100, dial, data: join(scratch, 'newcomer'), inviteLink },
  (event) => {
    if (event.kind === 'final' && (event.entries.at(-1)?.seq ?? 0) >= last) loaded.resolve();
    if (event.kind === 'ready') report('connected');
    if (event.kind === 'pending' && event.message.id === newest.id)
      report('the newest message is there');
  },
);
await loaded.promise;
report(`all ${messages} messages are there`);
await Promise.all([member.close(), newcomer.close()]);
