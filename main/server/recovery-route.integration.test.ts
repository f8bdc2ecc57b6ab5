import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { RECOVERY_PATH } from '../../shared/mailbox/club-server.ts';
import { createIdentity, type Identity } from '../peer/keys/identity.ts';
import { encodeStoredFile, signVoucher, STORED_FILE_BYTES_MAX } from '../peer/keys/stored-file.ts';
import { SILENT, temporaryFolder, valueOf } from '../peer/testing/peers.ts';
import { RecoveryRoute } from './recovery-route.ts';
import { RECOVERY_FILES_PER_PERSON, RECOVERY_QUOTA_SHARE } from './stores/limits.ts';
import { openMailStores } from './stores/mail-stores.ts';

const PASS = 'ab'.repeat(16);
const SHARE_BYTES = 100_000;

async function openServer() {
  const quotaBytes = SHARE_BYTES / RECOVERY_QUOTA_SHARE;
  const options = { folder: temporaryFolder(), pass: PASS, quotaBytes, logger: SILENT };
  const stores = valueOf(await openMailStores(options));
  const invites = new Map<string, { person: string; isValid: boolean }>();
  const route = new RecoveryRoute({
    pass: PASS,
    store: () => stores.thread,
    invites: () => ({ recoveryInvite: (key) => invites.get(key) ?? null }),
  });
  const server = createServer((request, response) => route.answer(request, response, 'client'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
    return stores.close();
  });

  function fileOf(person: string) {
    const [signer, invite, id] = [createIdentity(), createIdentity(), createIdentity().publicKey];
    const state = { person, isValid: true };
    invites.set(invite.publicKey, state);
    const url = `http://127.0.0.1:${server.address().port}${RECOVERY_PATH}${id}`;
    const encode = (version: number, { by = signer, bytes = 100, voucherBy = invite } = {}) =>
      encodeStoredFile(id, by as Identity, {
        version,
        invite: invite.publicKey,
        voucher: signVoucher(voucherBy.privateKey, id, by.publicKey),
        sealed: new Uint8Array(bytes),
      });
    const put = async (body: Uint8Array, pass = PASS) =>
      (await fetch(url, { method: 'PUT', body, headers: { authorization: `Bearer ${pass}` } }))
        .status;
    async function get() {
      const response = await fetch(url, { headers: { connection: 'close' } });
      return response.ok ? new Uint8Array(await response.arrayBuffer()) : response.status;
    }
    return { encode, get, put, state, forget: () => invites.delete(invite.publicKey) };
  }
  return { fileOf, route, rows: () => stores.thread.call('listRecoveryFiles', []) };
}

test('only the first key replaces a file, and only by a higher version', async () => {
  const { encode, get, put } = (await openServer()).fileOf('Ada');
  expect([await get(), await put(encode(1)), await put(encode(2))]).toEqual([404, 204, 204]);
  const changed = encode(3).map((byte, at, { length }) => (at === length - 1 ? 1 : byte));
  const refused = [encode(1), encode(2), encode(3, { by: createIdentity() }), changed];
  expect(await Promise.all(refused.map((body) => put(body)))).toEqual([409, 409, 403, 401]);
  expect(await get()).toEqual(encode(2));
});

test('a new file takes the pass, and the voucher of a known invite', async () => {
  const { fileOf, rows } = await openServer();
  const { encode, forget, put } = fileOf('Ada');
  expect(await put(encode(1), 'cd'.repeat(16))).toBe(403);
  expect(await put(encode(1, { voucherBy: createIdentity() }))).toBe(401);
  expect(await put(new Uint8Array(3))).toBe(401);
  // The server may close the connection before the body is sent.
  expect(await put(encode(1, { bytes: STORED_FILE_BYTES_MAX })).catch(() => 413)).toBe(413);
  forget();
  expect([await put(encode(1)), await rows()]).toEqual([403, []]);
});

test('a person has few files, and a full server keeps and replaces those that it has', async () => {
  const { fileOf } = await openServer();
  const files = Array.from({ length: RECOVERY_FILES_PER_PERSON + 1 }, () => fileOf('Ada'));
  const statuses = [];
  for (const { encode, put } of files) statuses.push(await put(encode(1)));
  expect(statuses).toEqual([204, 204, 204, 204, 413]);
  const [ben, cleo, large] = [fileOf('Ben'), fileOf('Cleo'), { bytes: SHARE_BYTES * 0.6 }];
  expect(await ben.put(ben.encode(1, large))).toBe(204);
  expect(await cleo.put(cleo.encode(1, large))).toBe(413);
  expect(await ben.put(ben.encode(2, large))).toBe(204);
});

test('a file ends with its invite, and stays while the server does not know that', async () => {
  const { fileOf, route, rows } = await openServer();
  const [ada, ben] = [fileOf('Ada'), fileOf('Ben')];
  for (const { encode, put } of [ada, ben]) await put(encode(1));
  ada.state.isValid = false;
  ben.forget();
  expect([await ada.get(), await ada.put(ada.encode(2))]).toEqual([404, 403]);
  await route.sweep();
  expect([(await rows()).length, await ben.get()]).toEqual([1, ben.encode(1)]);
});
