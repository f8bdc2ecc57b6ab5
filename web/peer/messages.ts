/** The messages between the page and its worker. */
import type {
  WebRtcCommand,
  WebRtcEvent,
} from '../../main/peer/network/webrtc/peer-connections.ts';
import type { GroupRef, RendererEvent } from '../../shared/ipc/contract.ts';
import type { Args, RequestName } from '../../shared/ipc/requests.ts';
import type { MessageId } from '../../shared/model.ts';
import type { PushReply, SealedPush } from '../../shared/push/transport.ts';
import type { NotificationMessage, PushTargetMessage } from './push-messages.ts';

/** Group memberships that a Safari tab of an earlier release encoded into the Home Screen icon's URL. `until`: milliseconds since 1970. */
export interface OfferedParcel {
  readonly parcel: string;
  readonly until: number;
}

/** Facts about the browser and the site that only the page knows, and passes to the worker. */
export interface PageInfo {
  /** Changes with the code of the worker. */
  readonly build: string;
  /** The invite link in the page's address. */
  readonly inviteLink: string | null;
  /** The name with which the user has accepted that invite on the site's invitation page. */
  readonly acceptedAs: string | null;
  /** The group of the notification that has opened the page, by ref or by id. */
  readonly tapped: string | null;
  readonly parcel: OfferedParcel | null;
  /**
   * In a retired tab (worker/legacy-parcel.ts): the user has confirmed that no Home Screen app has its groups, so the tab may run them
   * again.
   */
  readonly resumes: boolean;
  readonly language: string;
  readonly canRecord: boolean;
  readonly canNotify: boolean;
  /** Null unless the page runs peer connections for the worker. */
  readonly stunServers: readonly string[] | null;
  /** The relays that a group may pick for its mailbox: a setting of the site's build. None if a member serves the page. */
  readonly relays: readonly string[];
  /** The same for file servers. */
  readonly fileServers: readonly string[];
  /** The URL of the push forwarder: a setting of the site's build. Without one, only computers can send push notifications to phones. */
  readonly forwarder: string | null;
  /** The site that this page is part of, for invite links; null if a member that is no club server serves it. */
  readonly site: string | null;
  /** If a club server serves the page: a hash that names the group of which it is a member. */
  readonly clubServer: string | null;
}

/** A message's file. `address` is its URL in the renderer (file-url.ts), and asks for a picture, a video or a sound. */
export type WantedFile =
  | { readonly address: string }
  | { readonly group: GroupRef; readonly message: MessageId };

/** The results are those of the requests, but with a {@link PageBackup} in place of a path. */
export type BackupCall =
  | ({ readonly kind: 'save-backup' } & Args<'saveBackup'>)
  /** The user has saved the file of `save-backup`. */
  | { readonly kind: 'backup-kept' }
  | { readonly kind: 'restore-backup'; readonly words: string; readonly file: File };

export interface PageBackup {
  readonly file: File;
  readonly leftOut: readonly string[];
}

/**
 * A call from the page to the worker. The result is: for `request` the request's result, for `file` a `File` or null, for
 * `device-links` the `DeviceLinks`, and for `open` and `close` null, once the group has opened or all peers have closed.
 */
export type WorkerCall =
  | BackupCall
  | { readonly kind: 'request'; readonly name: RequestName; readonly args: unknown }
  | { readonly kind: 'file'; readonly wanted: WantedFile }
  /** Its result is a `Result` with the `File`, or with null if the user cancels. */
  | { readonly kind: 'export'; readonly group: GroupRef; readonly format: 'zip' | 'page' | 'text' }
  | { readonly kind: 'device-links' }
  /** Opens the group whose cached screen (last-screen.ts) the page is showing. */
  | { readonly kind: 'open'; readonly group: GroupRef }
  | { readonly kind: 'close' };

export type PageMessage =
  | PushTargetMessage
  | { readonly kind: 'start'; readonly pageInfo: PageInfo }
  | { readonly kind: 'call'; readonly id: number; readonly call: WorkerCall }
  | { readonly kind: 'webrtc'; readonly event: WebRtcEvent }
  | { readonly kind: 'pushed'; readonly id: number; readonly reply: PushReply }
  /** The page is on screen again, or the device has a network again. */
  | { readonly kind: 'returned' }
  | { readonly kind: 'invite'; readonly link: string }
  | { readonly kind: 'visibility'; readonly isVisible: boolean; readonly isFocused: boolean }
  | { readonly kind: 'history-decided'; readonly group: GroupRef; readonly isWanted: boolean };

/** `load` makes worker/entry.ts request the worker's code. The other messages wait there until that has loaded. */
export type EntryMessage = PageMessage | { readonly kind: 'load' };

/** Why the chat cannot run in this tab. */
export type TabObstacle =
  | { readonly kind: 'other-tab' | 'storage-held' | 'late-start' | 'bad-parcel' | 'disk-full' }
  | {
      readonly kind: 'no-storage' | 'not-loaded' | 'newer-data' | 'crashed';
      readonly reason: string;
    };

export type WorkerMessage =
  | NotificationMessage
  /** The worker's code has arrived. SQLite may still be loading. */
  | { readonly kind: 'loaded' }
  | { readonly kind: 'started' }
  /** An earlier release moved this storage's groups to the Home Screen app, so this tab runs no peer. */
  | { readonly kind: 'retired' }
  /** The browser has closed the worker's files, and only a new worker can open them. IndexedDB may still take the drafts. */
  | { readonly kind: 'files-closed' }
  /** A lazy chunk of the worker is late or has failed, or has arrived after all. */
  | { readonly kind: 'part'; readonly url: string; readonly isMissing: boolean }
  | { readonly kind: 'stopped'; readonly obstacle: TabObstacle }
  | { readonly kind: 'webrtc'; readonly command: WebRtcCommand }
  /** The page sends these to the forwarder: its requests outlive a closed tab, and a worker's do not. */
  | { readonly kind: 'push'; readonly id: number; readonly pushes: readonly SealedPush[] }
  | { readonly kind: 'event'; readonly event: RendererEvent }
  | { readonly kind: 'answer'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'failure'; readonly id: number; readonly message: string }
  /** The group's catch-up waits until the user has decided whether to load that many entries. */
  | { readonly kind: 'long-history'; readonly group: GroupRef; readonly entries: number };
