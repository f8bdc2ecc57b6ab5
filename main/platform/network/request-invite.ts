/** Dials a member for an invite request. */
import { setTimeout as pause } from 'node:timers/promises';
import { err } from '../../../shared/util/result.ts';
import type { Network } from '../../peer/platform/network.ts';
import { INVITE_REQUEST_PROTOCOL, sendInviteRequest } from './invite-request.ts';
import { TlsTransport } from './tls-transport.ts';

/** Long enough for TCP to send a lost SYN twice more. */
const PATIENT_CONNECT_MS = 5_000;
const DIALS_MAX = 4;
const REDIAL_MS = 500;

export const requestInvite: Network['requestInvite'] = async (
  place,
  name,
  { isVisibleGroup = false, shown, signal },
) => {
  const transport = new TlsTransport(PATIENT_CONNECT_MS);
  let end = (): void => void transport.close();
  const onAbort = (): void => end();
  signal.addEventListener('abort', onAbort);
  try {
    for (let dials = 0; dials < DIALS_MAX && !signal.aborted; dials++) {
      const dialled = await transport.dialOffering(place, [INVITE_REQUEST_PROTOCOL]);
      if (dialled.ok) {
        const { stream } = dialled.value;
        end = (): void => void stream.destroy();
        if (stream.alpnProtocol !== INVITE_REQUEST_PROTOCOL && !isVisibleGroup)
          return err('older-app');
        return await sendInviteRequest(dialled.value, name, shown);
      }
      if (dialled.error.kind === 'refused' || dialled.error.kind === 'foreign') break;
      await pause(REDIAL_MS, undefined, { signal }).catch(() => undefined);
    }
    return err('unreachable');
  } finally {
    signal.removeEventListener('abort', onAbort);
    end();
  }
};
