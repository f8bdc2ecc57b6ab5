/**
 * Rewords a catalogue for a browser, which may run on a phone: the user's own “computer” becomes a “device”. Other
 * members' computers keep their name.
 */
import { lazy } from '../util/lazy.ts';

type Rule = readonly [pattern: RegExp, replacement: string];

export const DEVICE_WORDING = {
  en: [[/\b(this|your) computer/gi, '$1 device']],
  de: [
    [/\b([Dd])iese[rn] Computer\b/g, '$1ieses Gerät'],
    [/\b([Dd])ein(?:en)? Computer\b/g, '$1ein Gerät'],
    [/\b(diesem|deinem|dieses|deines|Eure) Computer(s?)\b/gi, '$1 Gerät$2'],
    [/auf der Festplatte/g, 'auf dem Gerät'],
    // The plural, and pronouns that follow the change of gender.
    [/Eure Gerät\b/g, 'Eure Geräte'],
    [/(Gerät [^.:]*[.:] (?:Ist |Geht )?)er\b/g, '$1es'],
    [/(Gerät [^.:]*[.:] )Er\b/g, '$1Es'],
    [/(Gerät [^.]*\. [^.]*übernimmt [^.]*)ein anderer\./g, '$1ein anderes.'],
  ],
} satisfies Record<string, readonly Rule[]>;

/** A copy of a catalogue, or of a part of one, with the rules applied to its strings and its functions' results. */
export function reworded<Part>(part: Part, rules: readonly Rule[]): Part {
  if (typeof part === 'string') {
    return rules.reduce<string>((text, rule) => text.replace(...rule), part) as Part;
  }
  if (typeof part === 'function') {
    return ((...args: readonly unknown[]): unknown => {
      const result: unknown = part(...args);
      // The user's own words, such as a group's name, must stay as they are.
      const quotesUser = args
        .flat()
        .some((arg) => typeof arg === 'string' && /computer/i.test(arg));
      return quotesUser ? result : reworded(result, rules);
    }) as Part;
  }
  // An array is a `Sentence`. Only its strings are reworded; its other items are React elements.
  if (Array.isArray(part)) {
    return part.map((item: unknown) =>
      typeof item === 'string' ? reworded(item, rules) : item,
    ) as Part;
  }
  if (typeof part !== 'object' || part === null) return part;
  // Each entry is reworded on first use: rewording a whole catalogue up front would delay a phone's first screen.
  const copy = {};
  for (const [key, value] of Object.entries(part))
    Object.defineProperty(copy, key, {
      enumerable: true,
      get: lazy(() => reworded<unknown>(value, rules)),
    });
  return copy as Part;
}
