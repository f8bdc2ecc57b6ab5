/** The transport of a browser peer without WebRTC whose page comes from no member of its group, so nothing can be dialled. */
import type { Transport } from '../../../main/peer/network/transport.ts';
import { err, ok } from '../../../shared/util/result.ts';

export function mailOnlyTransport(): Transport {
  return {
    gateway: { host: 'mailbox.invalid', port: 1 },
    // Nothing listens: the port is a placeholder.
    listen: ({ host, port }) => Promise.resolve(ok({ host, port: port || 1, address: '' })),
    dial: () => Promise.resolve(err({ kind: 'silent', why: 'the page has only the mailbox' })),
    close: () => Promise.resolve(),
  };
}
