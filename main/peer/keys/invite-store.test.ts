/** The invite store: persistent, private and atomic. */
import { userFolder } from '../../platform/fs/user-folder.ts';
import { secureRandomBytes } from './identity.ts';
import { forgetInvite, type StoredInvite, openInviteStore } from './invite-store.ts';
import { founder, ticketBy } from './testing/groups.ts';
import { mkdtemp, readdir, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { has } from '../../platform/testing/needs.ts';

let folder = '';

/** An invite to a new group. */
function inviteTo(group = secureRandomBytes(16), origin = group) {
  return { groupId: group, origin, bearerInvite: ticketBy(founder) };
}

/** The invites in the form in which the store returns them. */
function asKept(invites: readonly StoredInvite[]): readonly StoredInvite[] {
  return invites.map(({ groupId, bearerInvite }) => ({
    groupId,
    bearerInvite,
    groupName: '',
    seeds: [],
  }));
}

beforeEach(async () => {
  folder = join(await mkdtemp(join(tmpdir(), 'lockstep-keys-')), 'deep', 'keys');
});
afterEach(() => rm(join(folder, '..', '..'), { recursive: true }));

describe('the invite store', () => {
  test('returns the newest invites, also after reopening', async () => {
    const invites = [inviteTo(), inviteTo(), inviteTo()];
    const store = openInviteStore(folder);
    for (const [day, invite] of invites.entries()) {
      expect(await store.put(invite)).toEqual({ ok: true, value: null });
      const file = join(folder, `${Buffer.from(invite.groupId).toString('hex')}.invite`);
      await utimes(file, day, day);
    }
    const kept = asKept(invites.toReversed());
    expect(await openInviteStore(folder).newest(9)).toEqual(kept);
    expect(await openInviteStore(folder).newest(2)).toEqual(kept.slice(0, 2));
  });

  test('is empty before the first invite', async () => {
    expect(await openInviteStore(folder).newest(9)).toEqual([]);
  });

  test('removes the invite to a group that the user has left', async () => {
    const [left, kept] = [inviteTo(), inviteTo()];
    const store = openInviteStore(folder);
    for (const invite of [left, kept]) await store.put(invite);
    const id = Buffer.from(left.groupId).toString('hex');
    await forgetInvite(id, folder);
    await forgetInvite(id, folder);
    expect(await store.newest(9)).toEqual(asKept([kept]));
  });

  test('keeps no invite to a group that the user has left after its forks', async () => {
    const [origin, first, second] = [1, 2, 3].map(() => secureRandomBytes(16));
    const store = openInviteStore(folder);
    await store.put(inviteTo(origin));
    // Earlier versions named the file after the fork's id.
    await store.put(inviteTo(first));
    for (const fork of [first, second]) await store.put(inviteTo(fork, origin));
    await forgetInvite(Buffer.from(origin).toString('hex'), folder);
    expect(await readdir(folder)).toEqual([]);
  });

  test('replaces an invite and leaves no temporary files', async () => {
    const store = openInviteStore(folder);
    const first = inviteTo();
    await store.put(first);
    const changed = inviteTo(first.groupId);
    await Promise.all([store.put(changed), store.put(changed)]);
    expect(await store.newest(9)).toEqual(asKept([changed]));
    expect(await readdir(folder)).toHaveLength(1);
  });

  test.runIf(has('Linux or macOS'))('is readable by its user alone', async () => {
    await openInviteStore(folder).put(inviteTo());
    const [file] = await readdir(folder);
    expect((await stat(join(folder, file ?? ''))).mode & 0o777).toBe(0o600);
    expect((await stat(folder)).mode & 0o777).toBe(0o700);
  });

  test('skips a damaged file', async () => {
    const group = inviteTo();
    const store = openInviteStore(folder);
    await store.put(group);
    await writeFile(join(folder, (await readdir(folder))[0] ?? ''), 'short');
    expect(await store.newest(9)).toEqual([]);
  });

  test('reports why a write failed', async () => {
    const group = inviteTo();
    await openInviteStore(folder).put(group);
    const file = join(folder, (await readdir(folder))[0] ?? '');
    const kept = await openInviteStore(file).put(group);
    expect(kept.ok ? '' : kept.error).toContain(file);
  });

  test.runIf(has('Linux'))('gives up on a folder that cannot be made', async () => {
    const kept = await openInviteStore('/proc/nowhere/keys').put(inviteTo());
    expect(kept.ok ? '' : kept.error).toContain('/proc/nowhere');
  });
});

test.each<[NodeJS.Platform, Record<string, string>, string]>([
  ['linux', { LOCKSTEP_HOME: '/own' }, '/own'],
  ['linux', { XDG_DATA_HOME: '/data' }, join('/data', 'lockstep')],
  ['linux', { XDG_DATA_HOME: 'relative' }, join(homedir(), '.local/share/lockstep')],
  ['linux', {}, join(homedir(), '.local/share/lockstep')],
  ['darwin', {}, join(homedir(), 'Library/Application Support/Lockstep')],
  ['win32', { LOCALAPPDATA: '/local' }, join('/local', 'Lockstep')],
])('on %s with %j the user’s folder is %s', (platform, env, expected) => {
  expect(userFolder(env, platform)).toBe(expected);
});
