/** Fuzzes the reader of sealed blobs: a part as a server may alter it, and its plaintext as a member may seal it. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { concatBytes } from '../../../main/util/bytes.ts';
import { openPart } from '../../../main/peer/mailbox/file-servers/sealed-blob.ts';
import { chainHash } from '../../../main/peer/record/verification.ts';
import { isHashChain } from '../../../shared/mailbox/entry-buffer.ts';
import { decodeSegment, encodeSegment } from '../../../shared/mailbox/letter.ts';
import { chain, epoch, messageOf } from '../../../shared/protocol/testing/entries.ts';
import { bytesEqual, POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { assertInvariant, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const KEY = new Uint8Array(32).fill(1);
const FIRST = { index: 0, isLast: false };

function seal(plaintext: Uint8Array): Uint8Array {
  return chacha20poly1305(KEY, new Uint8Array(12)).encrypt(plaintext);
}

export function sealedBlobs(): FuzzTarget {
  const prevHash = new Uint8Array(32);
  let hash: Uint8Array = prevHash;
  const entries = chain(epoch(1, 3), ['leader', messageOf(1, 1), messageOf(2, 1, 1)]).map(
    (entry) => ({ ...entry, hash: (hash = chainHash(hash, entry)) }),
  );
  const content = encodeSegment({ prev: POSITION_ZERO, prevHash, entries });
  const length = Uint8Array.of(0, 0, content.length >> 8, content.length);
  const plaintext = concatBytes(length, content, new Uint8Array(8));
  const valid = seal(plaintext);
  assertInvariant(
    decodeSegment(openPart(KEY, FIRST, valid.slice()) ?? length) !== null,
    'a valid part is refused',
  );
  return {
    draw: mutatedInputs({ valid: [[valid], [plaintext]] }),
    check: ([bytes = length]) => {
      assertInvariant(
        openPart(KEY, FIRST, Uint8Array.from(bytes)) === null || bytesEqual(bytes, valid),
        'an altered part opens',
      );
      const opened = openPart(KEY, FIRST, seal(bytes));
      const run = opened && decodeSegment(opened);
      if (run === null || !isHashChain(chainHash, run)) return;
      assertInvariant(
        run.entries.every(({ id, seq }) => entries[seq - 1]?.id === id),
        'altered entries form a hash chain',
      );
    },
    shortRuns: 2_000,
    limitMs: 200,
  };
}
