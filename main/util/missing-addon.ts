/** The error for a native addon that is missing or that the operating system refuses to load. */
import type { PeerError } from '../../shared/model.ts';

/** `why` is the loader's error message. */
export function missingAddonError(why: string): PeerError {
  const remedy = /version `(?:GLIBC|GLIBCXX|CXXABI)_[\d.]+' not found/.test(why)
    ? 'This Linux is too old: Lockstep needs glibc 2.34 or newer, as in Debian 12 and Ubuntu 22.04.'
    : 'It may be missing, or a virus scanner or a rule of this computer keeps it out. Allow it there, or install Lockstep again.';
  return {
    code: 'INCOMPLETE',
    message: `A part of Lockstep can't be loaded (${why}). ${remedy} All data are as they were.`,
    fatal: false,
  };
}
