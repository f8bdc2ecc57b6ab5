import { createLogger } from '../platform/logger.ts';
import type { MdnsDiscovery } from '../platform/mdns/discovery.ts';
import { AppDiscovery } from './discovery.ts';
import { expect, test, vi } from 'vitest';

const opened = vi.hoisted(() => vi.fn<() => void>());

vi.mock('../platform/mdns/discovery.ts', () => ({
  openMdnsDiscovery: (): Partial<MdnsDiscovery> => {
    opened();
    return { seek: () => () => undefined, groups: () => [], close: () => undefined };
  },
}));

function discovery(startsLate: boolean): AppDiscovery {
  opened.mockClear();
  const nothing = (): undefined => undefined;
  const around = {
    nameOf: nothing,
    onInviteRequest: nothing,
    onInvited: nothing,
    onChanged: nothing,
  };
  const logger = createLogger({ level: 'silent' });
  const inviteTo = (): Promise<null> => Promise.resolve(null);
  const made = new AppDiscovery({ ...around, logger, startsLate, inviteTo, isWanted: () => true });
  made.applySettings();
  return made;
}

test('on systems with a firewall prompt, discovery starts only when it is needed', () => {
  const first = discovery(true);
  expect(first.view().search).toBe('possible');
  expect(opened).not.toHaveBeenCalled();
  first.searchNearby();
  expect(first.view().search).toBe('running');
  expect(opened).toHaveBeenCalledTimes(1);

  const member = discovery(true);
  member.seek({ groupId: new Uint8Array(16), port: 6001, found: () => undefined });
  expect(member.view().search).toBeNull();
  expect(opened).toHaveBeenCalledTimes(1);
});

test('on other systems discovery starts at once', () => {
  expect(discovery(false).view().search).toBeNull();
  expect(opened).toHaveBeenCalledTimes(1);
});
