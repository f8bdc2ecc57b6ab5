/** The platform's direct transport to the Web Push services, imported as `#platform/push`. */
import type { PushTransport } from '../../../shared/push/transport.ts';

/** Null in a browser, which push services refuse (CORS), and with `LOCKSTEP_PUSH=off`. */
export declare function pushTransport(): PushTransport | null;
