/** What must hold before a workflow builds installers or publishes the site. */
import { notesOf } from './release-notes.mjs';
import { forwarderAddress, siteAddress } from './site-address.mjs';

/**
 * One sentence for each precondition that fails.
 * @param {{ readonly version: string, readonly changelog: string, readonly env: NodeJS.ProcessEnv }} release
 * @returns {string[]}
 */
export function releaseProblems({ changelog, env, version }) {
  const tag = env['GITHUB_REF_TYPE'] === 'tag' ? env['GITHUB_REF_NAME'] : undefined;
  const { CLOUDFLARE_ACCOUNT_ID, LOCKSTEP_FORWARDER = '', LOCKSTEP_SITE = '' } = env;
  return [
    tag !== undefined &&
      tag !== `v${version}` &&
      `package.json says ${version}, so its tag is v${version}, not "${tag}".`,
    tag !== undefined &&
      notesOf(version, changelog) === '' &&
      `CHANGELOG.md has nothing under "## ${version}".`,
    tag !== undefined &&
      env['IS_PRIVATE'] === 'true' &&
      'The repository is private, so neither the site nor the app could offer its downloads.',
    errorMessageOf(() => siteAddress(LOCKSTEP_SITE)),
    errorMessageOf(() => forwarderAddress(LOCKSTEP_FORWARDER)),
    Boolean(LOCKSTEP_FORWARDER || CLOUDFLARE_ACCOUNT_ID) &&
      LOCKSTEP_SITE === '' &&
      'A forwarder serves a site, and the variable LOCKSTEP_SITE is missing.',
    Boolean(CLOUDFLARE_ACCOUNT_ID) &&
      env['HAS_CLOUDFLARE_API_TOKEN'] !== 'true' &&
      'CLOUDFLARE_ACCOUNT_ID is set, and the secret CLOUDFLARE_API_TOKEN is missing.',
  ].filter((problem) => typeof problem === 'string');
}

/** @param {() => unknown} check */
function errorMessageOf(check) {
  try {
    check();
    return false;
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}
