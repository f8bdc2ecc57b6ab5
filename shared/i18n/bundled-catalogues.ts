/** The catalogues that a program has from its start. The browser peer's build leaves them out, and loads one when it is needed. */
import { german } from './de.ts';
import { english, type Texts } from './en.ts';

export const BUNDLED_CATALOGUES = { en: english, de: complete(german) };

/** Requires the same keys and, for functions, the same arity. An unused parameter is a compile error already. */
type Complete<Given, Wanted> = Wanted extends string
  ? string
  : Wanted extends (...args: infer Args) => unknown
    ? Given extends (...args: infer Taken) => unknown
      ? Taken['length'] extends Args['length']
        ? Given
        : never
      : never
    : {
        readonly [Key in keyof Wanted]: Key extends keyof Given
          ? Complete<Given[Key], Wanted[Key]>
          : never;
      };

/** Accepts a translation only if it lacks no key and no parameter. */
function complete<Given extends Texts>(texts: Given & Complete<Given, Texts>): Texts {
  return texts;
}
