/** The dependencies that the multi-device code gets from its host. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { DeviceKind } from '../../../shared/ipc/devices.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { PeerHandleOpener } from '../../groups/peer-handle/peer-handle.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import type { OpenWindows } from '../common/windows.ts';

/** The folder name of the temporary pairing group. Real group refs have no dot, so no request can name it, and backups skip it. */
export const PAIRING_REF: GroupRef = 'pairing.tmp';

/** The table of the `DeviceStore`. */
export const DEVICES_TABLE = 'devices';

export interface DeviceServiceDeps extends ServiceDeps {
  readonly openPeerHandle: PeerHandleOpener;
  readonly kind: DeviceKind;
  /** This device's name until the user chooses one. */
  readonly defaultName: string;
  /** The URL of the website that serves the browser peer; null if there is none. Without a `clubSite`, a browser names the site that it was loaded from. */
  readonly site: (clubSite: string | null) => string | null;
  /** The interface that new peers listen on; all if left out. */
  readonly host?: string;
  /** The page server, through which phones connect to a group; null in a browser. `serve` resolves with the page's URL. */
  readonly pages: {
    readonly isServing: (ref: GroupRef) => boolean;
    readonly serve: (ref: GroupRef) => Promise<Result<string, PeerError>>;
  } | null;
  /** See `Labels`. */
  readonly labels: { readonly settlesInMs: number; declareIn(origin: string): void };
  readonly windows: OpenWindows;
  /** The public keys of the recovery files that open this group. The synced values are sealed for them too. */
  readonly recoveryBoxesOf: (ref: GroupRef) => readonly string[];
}
