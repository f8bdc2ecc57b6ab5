/** The dependencies that the multi-device code gets from its host. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { DeviceKind } from '../../../shared/ipc/devices.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { PeerHandleOpener } from '../peer-handle/peer-handle.ts';
import type { ServiceDeps } from '../user/lazy-service.ts';

/** The folder name of the temporary pairing group. Real group refs have no dot, so no request can name it, and backups skip it. */
export const PAIRING_REF: GroupRef = 'pairing.tmp';

/** The file of the `DeviceStore`, beside the groups' folders. */
export const DEVICES_FILE = 'devices.json';

export interface DeviceServiceDeps extends ServiceDeps {
  readonly openPeerHandle: PeerHandleOpener;
  readonly kind: DeviceKind;
  /** This device's name until the user chooses one. */
  readonly defaultName: string;
  /** The URL of the website that serves the browser peer; null if there is none. Without a `clubSite`, a browser names the site that it was loaded from. */
  readonly site: (clubSite: string | null) => string | null;
  /** The interface that new peers listen on; all if left out. */
  readonly host?: string;
  /** Serves the web app through which phones connect to a group, and resolves with its URL. Not available in a browser. */
  readonly servePage?: (ref: GroupRef) => Promise<Result<string, PeerError>>;
  /** Called when this device starts joining a group that was offered to it, for which the user has filled in no join form. */
  readonly onJoining: (ref: GroupRef) => void;
}
