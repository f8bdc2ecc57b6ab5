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

function discovery(startsLate: boolean, given = {}): AppDiscovery {
  opened.mockClear();
  const nothing = (): undefined => undefined;
  const around = {
    nameOf: (ref) => ref,
    onInviteRequest: nothing,
    onInvited: nothing,
    onChanged: nothing,
  };
  const logger = createLogger({ level: 'silent' });
  const inviteTo = (): Promise<null> => Promise.resolve(null);
  const made = new AppDiscovery({
    ...around,
    logger,
    startsLate,
    inviteTo,
    isWanted: () => true,
    takesRequests: () => true,
    ...given,
  });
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

test('requests notify once, come from afar only while Invite is on screen, and end with their setting', async () => {
  let [isOn, isVisible] = [true, true];
  const onInviteRequest = vi.fn<() => void>();
  const app = discovery(false, {
    onInviteRequest,
    takesRequests: () => isOn,
    isWindowVisible: () => isVisible,
  });
  const ask = (group: string, host: string, isLocal = false) =>
    app.handleInviteRequest(group, {
      name: 'Ben',
      number: '4711',
      host,
      isLocal,
      gone: new Promise(() => undefined),
    });
  const [first] = Array.from({ length: 30 }, (_, at) => ask('class', `10.0.0.${at}`, true));
  expect(app.view().incomingRequests).toHaveLength(30);
  expect(onInviteRequest).toHaveBeenCalledOnce();

  const far = '203.0.113.5';
  expect(ask('class', far).ok).toBe(false);
  app.setInviting({ to: 'class' });
  expect([ask('class', far).ok, ask('club', far).ok]).toEqual([true, false]);
  isVisible = false;
  expect(ask('class', far).ok).toBe(false);

  isOn = false;
  app.applySettings();
  const closed = { ok: false, error: 'closed' };
  expect([await first.value, ask('class', '10.0.0.1', true), app.view().incomingRequests]).toEqual([
    closed,
    closed,
    [],
  ]);
});
