/** Build-time inputs of the static site. */
export interface SiteBuild {
  /** The site's URL without a trailing slash; null if not configured. */
  readonly site: string | null;
  /** The page of the newest release; null if there are none to download. */
  readonly releases: string | null;
  /** The browser peer can start a group, because the build names relays for it. */
  readonly startsGroups: boolean;
  readonly version: string;
  /** The style sheet and the script are inlined, so that a page loads with one request. */
  readonly style: string;
  readonly script: string;
  /** The content security policy. */
  readonly policy: string;
}
