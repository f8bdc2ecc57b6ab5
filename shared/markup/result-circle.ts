/** Turns the colour of a Slack attachment into the emoji that stands for its result. Pure. */

const [RED, YELLOW, GREEN] = ['🔴', '🟡', '🟢'];

const NAMED: ReadonlyMap<string, string> = new Map([
  ['danger', RED],
  ['warning', YELLOW],
  ['good', GREEN],
]);

/** A colour whose channels differ by less, out of 255, counts as grey. */
const CHROMA_MIN = 48;

/** Takes one of Slack's three names, or a hex code with or without its `#`. Null for a colour that names no result, such as grey or blue. */
export function resultCircleOf(color: string): string | null {
  const plain = color.trim().toLowerCase();
  const [, hex] = /^#?([\da-f]{3}|[\da-f]{6})$/.exec(plain) ?? [];
  if (hex === undefined) return NAMED.get(plain) ?? null;
  const hue = hueOf(hex.length === 3 ? hex.replaceAll(/./g, '$&$&') : hex);
  if (hue === null) return null;
  if (hue < 20 || hue >= 330) return RED;
  if (hue < 70) return YELLOW;
  return hue < 170 ? GREEN : null;
}

/** The HSL hue of `rrggbb` in degrees; null for grey. */
function hueOf(hex: string): number | null {
  const channel = (at: number): number => Number.parseInt(hex.slice(at, at + 2), 16);
  const [red, green, blue] = [channel(0), channel(2), channel(4)];
  const max = Math.max(red, green, blue);
  const chroma = max - Math.min(red, green, blue);
  if (chroma < CHROMA_MIN) return null;
  if (max === red) return (360 + (60 * (green - blue)) / chroma) % 360;
  return max === green ? 120 + (60 * (blue - red)) / chroma : 240 + (60 * (red - green)) / chroma;
}
