/** Prepares a benchmark: the build is current, and SQLite is optimised, as it is in a release. */
import { buildIfStale } from '../scripts/build.mjs';
import { setUp } from '../scripts/set-up.mjs';

await setUp({ optimised: true, meanwhile: buildIfStale });
