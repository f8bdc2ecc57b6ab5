/** Prepares a process for the host. It must run before any module of the product is loaded. */
import { existsSync, statfsSync } from 'node:fs';
import { enableCompileCache, registerHooks } from 'node:module';

const RAM_DISK = '/dev/shm';
/** A container's RAM disk may have only 64 MB. */
const RAM_DISK_BYTES_MIN = 2 ** 30;

const here = (path: string): string => new URL(path, import.meta.url).href;

/** For the modules whose exports can't be replaced once they are loaded. */
const STAND_INS: Readonly<Record<string, string>> = {
  [here('../../main/platform/route.ts')]: here('http.ts'),
  [here('../../main/server/testing/test-relay.ts')]: here('relays.ts'),
  '@noble/curves/nist.js': here('curves.ts'),
  '@noble/curves/secp256k1.js': here('curves.ts'),
};

enableCompileCache();
registerHooks({
  resolve(specifier, context, next) {
    const url = specifier.startsWith('.') ? new URL(specifier, context.parentURL).href : specifier;
    const standIn = STAND_INS[url];
    return next(
      standIn === undefined || standIn === context.parentURL ? specifier : standIn,
      context,
    );
  },
});

const disk = existsSync(RAM_DISK) ? statfsSync(RAM_DISK) : null;
if (disk !== null && disk.bavail * disk.bsize > RAM_DISK_BYTES_MIN)
  process.env['TMPDIR'] = RAM_DISK;
