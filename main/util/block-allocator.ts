/** Cheap memory for many small arrays that are dropped at about the same time. */
import type { Allocate } from '../../shared/record/record.ts';

/** Hands out consecutive views of zeroed blocks. A view is half the garbage of an array of its own, but retains its whole block. */
export function blockAllocator(blockBytes: number): Allocate {
  let block = new Uint8Array(0);
  let at = 0;
  return (length) => {
    if (at + length > block.length) [block, at] = [new Uint8Array(Math.max(length, blockBytes)), 0];
    at += length;
    return block.subarray(at - length, at);
  };
}
