/** The IPC data types for the user's own devices: the list, and both sides of linking (docs/devices.md). */
import type { GroupRef } from './contract.ts';

/** Names one installation of the app, or one browser, in all groups. Only the user's own devices know it, unlike the device id. */
export type InstallationId = string;

export const DEVICE_KINDS = ['computer', 'phone', 'browser'] as const;
export type DeviceKind = (typeof DEVICE_KINDS)[number];

/** How a link reaches the new device: as text, or as a QR code for this app's page or for the site. */
export const PAIRING_MEDIA = ['computer', 'wifi', 'site'] as const;
export type PairingMedium = (typeof PAIRING_MEDIA)[number];

export interface DeviceView {
  readonly id: InstallationId;
  /** Empty, and `kind` null, for a device that has not introduced itself. */
  readonly name: string;
  readonly kind: DeviceKind | null;
  readonly isSelf: boolean;
  readonly isOnline: boolean;
  /** When the device was linked or first seen here, milliseconds since 1970; null if unknown. */
  readonly linkedAt: number | null;
  /** The device's groups. Their names need not differ. */
  readonly groups: readonly { readonly ref: GroupRef; readonly name: string }[];
  /** The number of groups that the device is invited to and has not joined yet. */
  readonly awaited: number;
  /** The devices that the listed device has linked, transitively. Never includes the local device. */
  readonly descendants: readonly InstallationId[];
  /**
   * The user has confirmed the listed device: by linking it (on the local device, or on the device that linked the local device), or by
   * choosing to keep it when retiring other devices.
   */
  readonly isVouched: boolean;
  /** The number of the device's invites that are still usable. */
  readonly openInvites: number;
}

/** A group that the user's other devices do not get. */
export interface LeftOutGroup {
  readonly name: string;
  readonly why: 'no-browsers' | 'no-mailbox' | 'not-open';
}

/** The device links with which a new device joins the user's groups if it cannot be online at the same time as this one. */
export interface DeviceLinks {
  /** A device link to each group; empty if there is none. */
  readonly text: string;
  /** The names of the groups for which there is no link. */
  readonly leftOut: readonly string[];
}

/** The state of linking on the existing device, which shows the pairing link. */
export type PairingInitiatorView = { readonly medium: PairingMedium } & PairingInitiatorStep;

export type PairingInitiatorStep =
  | { readonly kind: 'preparing' }
  /** `until`: milliseconds since 1970. */
  | { readonly kind: 'waiting'; readonly link: string; readonly until: number }
  | { readonly kind: 'asking'; readonly name: string; readonly number: string }
  | { readonly kind: 'sending' | 'linked'; readonly name: string }
  | { readonly kind: 'failed'; readonly message: string };

/** Linking, on the new device. */
export type PairingResponderView =
  /** A pairing link or device links were opened, and the user must confirm. Nothing has been contacted yet. */
  | { readonly kind: 'question'; readonly usesInternet: boolean }
  /** `number`, which the user compares, is null until the other device responds. */
  | { readonly kind: 'waiting'; readonly number: string | null; readonly seemsUnreachable: boolean }
  /** Linked. The groups that this device had before are shared only if the user says so. */
  | { readonly kind: 'sharing' }
  | { readonly kind: 'failed'; readonly message: string };

export interface DevicesView {
  /** This device first. */
  readonly list: readonly DeviceView[];
  /** The media by which this device can link another, the better one for a phone first. */
  readonly media: readonly PairingMedium[];
  readonly leftOut: readonly LeftOutGroup[];
  /** The names of the groups that the user has chosen not to share with their other devices. */
  readonly withheld: readonly string[];
  readonly initiator: PairingInitiatorView | null;
  readonly responder: PairingResponderView | null;
  /** While this device retires: the names of the groups that no other device has caught up with. */
  readonly retiringFrom: readonly string[] | null;
}
