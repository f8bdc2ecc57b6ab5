/** Lists and topics at the terminal of a real peer, which is alone in its group. */
import { expect, test, vi } from 'vitest';
import { ok } from '../../../shared/util/result.ts';
import { createLogger } from '../../platform/logger.ts';
import { openPeer, type Peer } from '../../peer/assembly/peer.ts';
import { temporaryFolder } from '../../peer/testing/peers.ts';
import { openLocalStore } from '../../peer/storage/testing/local-store.ts';
import { TerminalInterface } from './terminal-interface.ts';

test('a user creates a list in a topic, picks an option, and finds the result in the history', async () => {
  const printed: string[] = [];
  let peer: Peer | null = null;
  const terminal = new TerminalInterface((line) => printed.push(line), {
    peer: () => peer,
    quit: () => undefined,
    markFailed: () => undefined,
    fork: () => false,
  });
  const opened = await openPeer(
    {
      data: temporaryFolder(),
      id: 1,
      host: '127.0.0.1',
      port: 0,
      seeds: [],
      inviteLink: null,
      code: null,
      name: 'Ann',
      inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
      openStore: openLocalStore,
      logger: createLogger({ level: 'silent' }),
    },
    (event) => {
      if (event.kind === 'final') terminal.showFinal(event.entries);
      if (event.kind === 'status' || event.kind === 'error') terminal.show(event);
    },
  );
  if (!opened.ok) throw new Error(opened.error.message);
  peer = opened.value;
  /** Types a line and returns the line printed in response. */
  const type = (line: string, answer: RegExp): Promise<string> => {
    printed.length = 0;
    terminal.handleLine(line);
    return vi.waitUntil(() => printed.find((one) => answer.test(one)) ?? '', {
      timeout: 20_000,
      interval: 5,
    });
  };
  try {
    await type('/topic Trip', /you write in Trip/);
    const [seq] = (
      await type('/list Who rides? | Car =2 | Train', /^#\d+ \[Trip\] Ann: Who rides\?$/)
    ).split(' ');
    expect(printed.filter((line) => line.startsWith(' '))).toEqual([
      '    1. Car (0 of 2 seats)',
      '    2. Train (free)',
    ]);
    expect(await type(`/pick ${seq} 3`, /^!!/)).toBe('!! that list has no option 3 [BAD_COMMAND]');
    await type(`/pick ${seq}`, /picked option 1/);
    await type(`/option ${seq} Bike`, /added option 3/);
    await type(`/close ${seq}`, /closed/);
    await type('/history', /Closed/);
    expect(printed.filter((line) => line.startsWith(' '))).toEqual([
      '    1. Car (1 of 2 seats): Ann',
      '    2. Train (free)',
      '    3. Bike (free)',
      '    Closed',
    ]);
    const [event] = (await type('/event Regatta =2 | 2027-03-27 18:00 | Pier', /Regatta/)).split(
      ' ',
    );
    await type(
      `/move-event ${event} 2027-03-28 | Quay`,
      /scheduled #\d+ for Sun,? 28 Mar 2027 · Quay/,
    );
    await type(`/cancel-event ${event}`, /closed/);
    expect(printed.join()).toMatch(/\[Trip\] Ann \(to #\d+\): Cancelled/);
    await type(`/result ${event}`, /Cancelled/);
    expect(printed.slice(0, 3).join('\n')).toMatch(
      /^-- Regatta\n.*28 Mar 2027 · Quay\n +1. Going \(0 of 2 seats\)$/,
    );
    const weekly = '/weekly Training =6 | 2127-03-18 18:00-20:00 until 2127-04-30 | Hall';
    const [series] = (await type(weekly, /Ann: Training/)).split(' ');
    await type(`/cancel-event ${series}`, /cancelled date 1 of/);
    await type(`/pick ${series}`, /picked option 1 of date 2 of/);
    await type(`/move-event ${series} on 2127-04-01 2127-04-02 17:00`, /scheduled date 3 of/);
    await type(`/pick ${series} on 2127-04-02 2`, /picked option 2 of date 3 of/);
    expect(await type(`/pick ${series} on 2127-04-03`, /^!!/)).toMatch(/no such date/);
    expect(await type(`/end-series ${series} 2127-04-08`, /^!!/)).toMatch(/takes #SEQ/);
    await type(`/end-series ${series} on 2127-04-15`, /scheduled #\d+ .*Weekly until Tue,? 8 Apr/);
    await type(`/result ${series}`, /Can’t/);
    expect(printed.slice(0, 3).join('\n')).toMatch(
      /^-- Training · Weekly until .*\n.*25 Mar 2127, 18:00.*Hall\n +1. Going \(1 of 6 seats\): Ann$/,
    );
    expect(await type(`/pick-every-time ${series}`, /^!!/)).toMatch(/no option 1 without a limit/);
    const [choir] = (await type('/weekly Choir | 2127-03-19 19:00', /Ann: Choir/)).split(' ');
    expect(await type(`/pick-every-time ${choir} on 2127-03-26`, /^!!/)).toMatch(/takes no date/);
    await type(`/pick-every-time ${choir}`, /picked option 1 of every date of/);
    await type(`/result ${choir}`, /1\. Going .*: Ann/);
    await type(`/unpick-every-time ${choir}`, /gave back option 1 of every date of/);
    await type('/rename-topic Lake', /renamed/);
    await type('/close-topic', /closed the topic Lake/);
    expect(await type('Too late', /^!!|Too late/)).toBe('!! that topic is closed [BAD_COMMAND]');
    await type('/topic News', /you write in News/);
    await type('/announce-topic', /reserved the topic News for announcements/);
    await type('/topics', /News \(announcements\)/);
    expect(await type('We start at ten', /^!!|We start at ten/)).toMatch(/News.*We start at ten/);
  } finally {
    await peer.close();
  }
});
