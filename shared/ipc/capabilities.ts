/** What the renderer's host can do. The renderer hides every control whose capability is absent. */

/**
 * What survives the end of the host's process or page: `everything`, or only the `membership`, which is the key and the
 * user's messages that are not final yet. The history is then loaded from the other members at each start.
 */
export type Retention = 'everything' | 'membership';

export interface Capabilities {
  /** Selects the wording: a browser's texts don't mention “this computer”, ports or trays. */
  readonly host: 'desktop' | 'browser';
  readonly retention: Retention;
  /** `startGroup`, and forking with `forkGroup`. */
  readonly startsGroups: boolean;
  /** Accepts connections: addresses and ports, joining by address, join codes, `runDiagnostics`, `setNatTraversal`. */
  readonly listens: boolean;
  /** Local discovery, and its setting. */
  readonly discovers: boolean;
  /** Runs without a window: tray, start at login, always on. */
  readonly runsInBackground: boolean;
  /** Hands files to other programs: `openFile`, `dragFile`, `showExportInFolder`. Every host can `saveFile`. */
  readonly opensFiles: boolean;
  /** The format `json` of `exportConversation`. */
  readonly exportsJson: boolean;
  /** `getLinkPreview`, and its setting. Previews from other members are shown on every host. */
  readonly fetchesLinkPreviews: boolean;
  /** The inspector and the lab. */
  readonly inspects: boolean;
  /** Whether the app offers spell-check and zoom settings. False in a browser, which has its own. */
  readonly setsSpellingAndZoom: boolean;
  /** System notifications, and their settings. */
  readonly notifies: boolean;
  /** Voice messages. Browsers give no microphone to a page on plain http. */
  readonly records: boolean;
  /** The relays that it can reach. A page that a peer serves reaches only that peer, which has a relay if it is a club server. */
  readonly relays: 'any' | 'club' | 'none';
  /** The host has default file servers that `chooseFileServers` can probe. */
  readonly hasFileServers: boolean;
}

export const DESKTOP_CAPABILITIES: Capabilities = {
  host: 'desktop',
  retention: 'everything',
  startsGroups: true,
  listens: true,
  discovers: true,
  runsInBackground: true,
  opensFiles: true,
  exportsJson: true,
  fetchesLinkPreviews: true,
  inspects: true,
  setsSpellingAndZoom: true,
  notifies: true,
  records: true,
  relays: 'any',
  hasFileServers: false,
};

/** A browser on https, with its own file system. */
export const BROWSER_CAPABILITIES: Capabilities = {
  host: 'browser',
  retention: 'everything',
  startsGroups: false,
  listens: false,
  discovers: false,
  runsInBackground: false,
  opensFiles: false,
  exportsJson: false,
  fetchesLinkPreviews: false,
  inspects: false,
  setsSpellingAndZoom: false,
  notifies: false,
  records: true,
  relays: 'any',
  hasFileServers: false,
};
