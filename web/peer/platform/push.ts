/** Push services allow no requests from pages (CORS). */
import type { SendPush } from '../../../main/peer/platform/push.ts';

export const sendPush: SendPush | null = null;
