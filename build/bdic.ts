/**
 * Encodes a Hunspell dictionary as BDIC, the format of Chromium's spell checker. Sizes are in bytes:
 *
 *     "BDic" · version 4 · rules offset 4 · words offset 4 · MD5 of all that follows 16
 *     rules     four offsets · a line · flag sets · affixes · replacements · everything else, as string lists
 *     words     a trie of their UTF-8 bytes; a leaf holds the rest of the word and the indexes of its flag sets
 *
 * Numbers are little endian, and offsets count from the beginning of the file. Chromium has more compact forms for some
 * trie nodes, but also reads the ones written here.
 */
import { createHash } from 'node:crypto';

const HEADER_BYTES = 32;
const OFFSETS_BYTES = 16;
const VERSION = 2;

/** A node with more children, or with more bytes below it, needs a table. */
const LIST_CHILDREN_MAX = 15;
const LIST_BYTES_MAX = 0xffff;
const LIST_NODE = 0xf0;
const TABLE_NODE = 0xc2;
/** A table node preceded by an entry for the word that ends here. */
const TABLE_NODE_WITH_END = 0xc3;

const LEAF_HAS_REST = 0x40;
const LEAF_HAS_SETS = 0x20;
/** Written instead of the first flag set's index, to signal that all indexes follow. */
const SETS_FOLLOW = 0x1fff;
const SETS_END = 0xffff;
const SETS_MAX = 32;

/** A word's UTF-8 bytes as a string with one character per byte, so that it sorts and slices bytewise. */
type Bytes = string;

interface Leaf {
  readonly kind: 'leaf';
  readonly rest: Bytes;
  /** Indexes of the word's flag sets. */
  readonly sets: readonly number[];
  readonly size: number;
}

interface Branch {
  readonly kind: 'list' | 'table';
  /** Keyed by the next byte; 0 marks the end of a word. */
  readonly children: readonly (readonly [byte: number, node: Node])[];
  readonly size: number;
}

type Node = Leaf | Branch;

type Word = readonly [word: Bytes, sets: readonly number[]];

/** Encodes a Hunspell dictionary, given the text of its `.aff` and `.dic` files. */
export function encodeBdic(aff: string, dic: string): Uint8Array {
  const sets = new Map<string, number>();
  const numberOf = (flags: string): number => {
    const known = sets.get(flags) ?? sets.size + 1;
    sets.set(flags, known);
    return known;
  };
  const words = wordsIn(dic, numberOf);
  const rules = rulesIn(aff, sets, numberOf);
  const root = nodeOf(words, 0, 0, words.length);
  const wordsAt = HEADER_BYTES + rules.length;
  const file = Buffer.alloc(wordsAt + root.size);
  rules.copy(file, HEADER_BYTES);
  write(file, root, wordsAt);
  file.write('BDic', 'latin1');
  file.writeUInt32LE(VERSION, 4);
  file.writeUInt32LE(HEADER_BYTES, 8);
  file.writeUInt32LE(wordsAt, 12);
  createHash('md5').update(file.subarray(HEADER_BYTES)).digest().copy(file, 16);
  return file;
}

/** Returns the words in byte order, merging the flag sets of duplicates. */
function wordsIn(dic: string, numberOf: (flags: string) => number): readonly Word[] {
  const words = new Map<Bytes, number[]>();
  // The first line holds the word count.
  for (const line of dic.split(/\r?\n/).slice(1)) {
    const [entry = ''] = line.split(/\t| [a-z]{2}:/);
    const [, word = '', flags = ''] = /^((?:\\\/|[^/])*)(?:\/(.*))?$/.exec(entry.trim()) ?? [];
    if (word === '') continue;
    const bytes = Buffer.from(word.replaceAll(String.raw`\/`, '/')).toString('latin1');
    const sets = words.get(bytes) ?? [];
    words.set(bytes, sets);
    if (sets.length < SETS_MAX) sets.push(flags === '' ? 0 : numberOf(flags));
  }
  return [...words].sort(([a], [b]) => (a < b ? -1 : 1));
}

function rulesIn(
  aff: string,
  sets: ReadonlyMap<string, number>,
  numberOf: (flags: string) => number,
): Buffer {
  const affixes: string[] = [];
  const replacements: string[] = [];
  const others: string[] = [];
  for (const line of aff.split(/\r?\n/)) {
    const parts = line
      .replace(/(?:^|\s)#.*/, '')
      .trim()
      .split(/\s+/);
    const [command = '', ...args] = parts;
    if (command === 'PFX' || command === 'SFX') affixes.push(affix(parts, numberOf));
    // The first REP line holds the count.
    else if (command === 'REP') replacements.push(...(args.length < 2 ? [] : args.slice(0, 2)));
    else if (command !== '' && command !== 'SET') others.push(parts.join(' '));
  }
  const lists = [
    [`AF ${sets.size}`, ...[...sets.keys()].map((flags) => `AF ${flags}`)],
    affixes,
    replacements.map((text) => text.replaceAll('_', ' ')),
    others,
  ].map((texts) => Buffer.from(`${texts.map((text) => `${text}\0`).join('')}\0`));
  const offsets = Buffer.alloc(OFFSETS_BYTES + 2, '\n');
  let at = HEADER_BYTES + offsets.length;
  for (const [index, list] of lists.entries()) {
    offsets.writeUInt32LE(at, index * 4);
    at += list.length;
  }
  return Buffer.concat([offsets, ...lists]);
}

/** Encodes an affix rule such as `SFX F 0 nen/S in`, replacing the flag set after the slash with its index. */
function affix(parts: readonly string[], numberOf: (flags: string) => number): string {
  return parts
    .map((part, index) => {
      const [text = '', flags] = index === 3 ? part.split('/') : [part];
      return flags === undefined ? text : `${text}/${numberOf(flags)}`;
    })
    .join(' ');
}

/** Builds the trie node for the words from `from` to `to`, which share their first `depth` bytes. */
function nodeOf(words: readonly Word[], depth: number, from: number, to: number): Node {
  const [word, sets] = words[from] as Word;
  if (to - from === 1) return leafOf(word.slice(depth), sets);
  const children: [number, Node][] = [];
  for (let first = from; first < to;) {
    const byte = words[first]?.[0].charCodeAt(depth) ?? 0;
    let next = first + 1;
    while (next < to && words[next]?.[0].charCodeAt(depth) === byte) next += 1;
    // Only the first word can end here.
    const ends = Number.isNaN(byte);
    children.push(
      ends
        ? [0, leafOf('', words[first]?.[1] ?? [])]
        : [byte, nodeOf(words, depth + 1, first, next)],
    );
    first = next;
  }
  const below = children.reduce((sum, [, { size }]) => sum + size, 0);
  if (children.length <= LIST_CHILDREN_MAX && below <= LIST_BYTES_MAX)
    return { kind: 'list', children, size: 1 + children.length * 3 + below };
  return { kind: 'table', children, size: 3 + tableOf(children).entries * 4 + below };
}

function leafOf(rest: Bytes, sets: readonly number[]): Leaf {
  const following = followingSets(sets);
  const size =
    2 +
    (rest === '' ? 0 : rest.length + 1) +
    (following.length === 0 ? 0 : following.length * 2 + 2);
  return { kind: 'leaf', rest, sets, size };
}

/** The flag sets that do not fit into a leaf's header. */
function followingSets(sets: readonly number[]): readonly number[] {
  return (sets[0] ?? 0) < SETS_FOLLOW ? sets.slice(1) : sets;
}

/** A table has one slot per byte from the first child to the last, plus one if a word ends here. */
function tableOf(children: Branch['children']): {
  readonly first: number;
  readonly entries: number;
  readonly ends: boolean;
} {
  const ends = children[0]?.[0] === 0;
  const first = children[ends ? 1 : 0]?.[0] ?? 0;
  const last = children.at(-1)?.[0] ?? 0;
  return { first, ends, entries: last - first + 1 + (ends ? 1 : 0) };
}

function write(file: Buffer, node: Node, at: number): void {
  if (node.kind === 'leaf') writeLeaf(file, node, at);
  else if (node.kind === 'list') writeList(file, node, at);
  else writeTable(file, node, at);
}

function writeLeaf(file: Buffer, { rest, sets }: Leaf, at: number): void {
  const following = followingSets(sets);
  const first = following.length === sets.length && sets.length > 0 ? SETS_FOLLOW : (sets[0] ?? 0);
  const flags = (rest === '' ? 0 : LEAF_HAS_REST) | (following.length === 0 ? 0 : LEAF_HAS_SETS);
  file[at] = flags | (first >> 8);
  file[at + 1] = first & 0xff;
  let next = at + 2;
  if (rest !== '') next += file.write(`${rest}\0`, next, 'latin1');
  if (following.length === 0) return;
  for (const set of [...following, SETS_END]) next = file.writeUInt16LE(set, next);
}

function writeList(file: Buffer, { children }: Branch, at: number): void {
  file[at] = LIST_NODE | children.length;
  const below = at + 1 + children.length * 3;
  let next = below;
  for (const [index, [byte, child]] of children.entries()) {
    file[at + 1 + index * 3] = byte;
    file.writeUInt16LE(next - below, at + 2 + index * 3);
    write(file, child, next);
    next += child.size;
  }
}

function writeTable(file: Buffer, { children }: Branch, at: number): void {
  const { ends, entries, first } = tableOf(children);
  file[at] = ends ? TABLE_NODE_WITH_END : TABLE_NODE;
  file[at + 1] = first;
  file[at + 2] = entries - (ends ? 1 : 0);
  let next = at + 3 + entries * 4;
  for (const [byte, child] of children) {
    const entry = byte === 0 ? 0 : byte - first + (ends ? 1 : 0);
    file.writeUInt32LE(next, at + 3 + entry * 4);
    write(file, child, next);
    next += child.size;
  }
}
