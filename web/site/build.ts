/** What the pages are made with. */
export interface Build {
  /** The address of the site, without a slash at the end; null if nobody has said it. */
  readonly site: string | null;
  /** The page of the newest release; null if there are none to download. */
  readonly releases: string | null;
  readonly version: string;
  /** Both stand in each page, so that it is there with one request. */
  readonly style: string;
  readonly script: string;
  /** The content security policy. */
  readonly policy: string;
}
