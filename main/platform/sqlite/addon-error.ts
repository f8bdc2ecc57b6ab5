/** The parts that are compiled for each system. They may be missing, or the system may not let them in. */
import SqliteDatabase from 'better-sqlite3';
import type { NodeError } from '../../../shared/model.ts';

/** Why this program can open no database at all; null if it can. */
export function addonError(): NodeError | null {
  try {
    new SqliteDatabase(':memory:').close();
    return null;
  } catch (error) {
    return { ...incomplete((error as Error).message), fatal: true };
  }
}

/** A part is not there, for this reason of the system's. */
export function incomplete(why: string): NodeError {
  const remedy = /version `(?:GLIBC|GLIBCXX|CXXABI)_[\d.]+' not found/.test(why)
    ? 'This Linux is too old: Lockstep needs glibc 2.34 or newer, as in Debian 12 and Ubuntu 22.04.'
    : 'It may be missing, or a virus scanner or a rule of this computer keeps it out. Allow it there, or install Lockstep again.';
  return {
    code: 'INCOMPLETE',
    message: `A part of Lockstep can't be loaded (${why}). ${remedy} All data are as they were.`,
    fatal: false,
  };
}
