/** Draws valid values from the description of a layout (shared/record/layouts/combinators.ts), so that a new record type needs no sample of its own. */
import { idOf, keyOf } from '../../shared/protocol/testing/entries.ts';
import type { Layout } from '../../shared/record/layouts/combinators.ts';
import type { Random } from '../../shared/util/random.ts';
import { DAY_MS } from '../../shared/util/durations.ts';

/** A `where` that no draw satisfies needs a further entry in one of these lists. */
const NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7, 11, 100, 255, 40_000, 65_535, DAY_MS, 1_800_000_000_000];
const TEXTS = [
  '',
  'all',
  'Łucja',
  'Look, @Łucja and @all\n3. bis 5. Juli',
  'Hütte 🛖.jpg',
  '👩🏽‍💻',
  'Europe/Berlin',
  'wss://relay.example/a',
  'ws://[::1]:7447',
  'https://files.example',
  'https://hütte.example/zimmer?nacht=2#preise',
];
const WEBP = `RIFF    WEBPVP8X${'\0'.repeat(8)}?\0\0?\0\0${'x'.repeat(30)}`;
const BYTES = [new Uint8Array(0), Uint8Array.from(WEBP, (char) => char.charCodeAt(0))];

const NUMBER_MAX = { u8: 0xff, u16: 0xffff, u32: 0xffff_ffff, u53: Number.MAX_SAFE_INTEGER };
const ITEMS_MAX = 3;
const ATTEMPTS_MAX = 10_000;

/** Values for each `external` layout, by its name. */
const EXTERNAL: Readonly<Record<string, readonly object[]>> = {
  member: [{ id: 2, key: keyOf(2), name: 'Łucja', address: '' }],
  terms: [
    { until: 0, uses: 0 },
    { until: 1_800_000_000_000, uses: 5 },
    { device: 'link', until: 1_800_000_000_000, uses: 1 },
    { device: 'recovery', until: 0, uses: 0 },
    { until: 0, uses: 0, approvalBox: keyOf(7) },
  ],
};

export function drawValue({ shape }: Layout<unknown>, random: Random): unknown {
  const draw = (inner: Layout<unknown>): unknown => drawValue(inner, random);
  switch (shape[0]) {
    case 'u8':
    case 'u16':
    case 'u32':
    case 'u53': {
      const max = NUMBER_MAX[shape[0]];
      return random.pick(NUMBERS.filter((number) => number <= max));
    }
    case 'uuid':
      return idOf(random.between(1, 9));
    case 'key':
      return random.pick([
        keyOf(random.between(1, 9)),
        keyOf(random.between(1, 9)),
        '00'.repeat(32),
      ]);
    case 'text':
      return random.pick(TEXTS);
    case 'bytes': {
      const [, length] = shape;
      if (typeof length !== 'number') return random.pick(BYTES);
      return Uint8Array.from({ length }, () => random.between(0, 255));
    }
    case 'oneOf':
      return random.pick(shape[1]);
    case 'optional':
      return random.chance(0.5) ? draw(shape[1]) : undefined;
    case 'list':
      return Array.from({ length: random.between(0, ITEMS_MAX) }, () => draw(shape[1]));
    case 'where':
      for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        const value = draw(shape[1]);
        if (shape[2](value as never)) return value;
      }
      throw new Error(`No drawn value satisfies ${String(shape[2])}`);
    case 'map':
      return shape[2](draw(shape[1]) as never);
    case 'struct': {
      const fields = Object.entries(shape[1]).map(([name, field]) => [name, draw(field)]);
      return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
    }
    case 'variants': {
      const [name, fields] = random.pick(Object.entries(shape[2]));
      return { [shape[1]]: name, ...(draw(fields) as object) };
    }
    case 'merge': {
      const head = draw(shape[1]) as object;
      return shape[3](head as never) ? { ...head, ...(draw(shape[2]) as object) } : head;
    }
    default:
      return random.pick(EXTERNAL[shape[1]] ?? []);
  }
}
