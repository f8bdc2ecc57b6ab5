/** Typesets untrusted TeX as MathML, with Temml. Loaded on demand. */
import temml, { type Options } from 'temml';
import { showsWholeSource } from './typeset-check.ts';

/** A few macro definitions can expand to billions of tokens within `maxExpand`. Labels and references put ids and links into the page. */
const REFUSED =
  /\\(?:[egx]?def|let|futurelet|(?:re)?newcommand|providecommand|label|ref|eqref)(?![a-zA-Z])/;

/** Temml allocates all columns that `alignat` announces. So an environment needs a plain name, and this one a plain, small number. */
const UNBOUNDED_ENVIRONMENT =
  /\\begin(?!\s*\{(?:align(?:ed)?at\*?\}\s*\{\d\d?|(?!align(?:ed)?at)[a-zA-Z]+\*?)\})/;

/** Temml builds the arguments of these up to four times, which is exponential if they nest. */
const REPEATING =
  /\\(?:ce|cancelto|(?:math)?llap|equilibrium(?:Left|Right))(?![a-zA-Z])|<=>>|<<=>/g;

/** Bounds a formula's length times its possible repetitions. */
const WORK_MAX = 50_000;

/** `maxSize` bounds lengths in em and in pt. */
const OPTIONS: Options = { trust: false, throwOnError: true, maxExpand: 500, maxSize: [10, 100] };

const NODES_MAX = 5_000;

/** A node of Temml's tree. */
export interface MathNode {
  readonly attributes?: { style?: string };
  readonly children?: readonly MathNode[];
  style?: Readonly<Record<string, string>>;
  /** Creates the DOM element, so it needs a DOM. */
  readonly toNode: () => unknown;
}

/** Null for TeX that is invalid or beyond the limits, or of which a typed character would not be shown. `%` is a percent sign. */
export function typeset(tex: string, displayMode: boolean): MathNode | null {
  const work = tex.length * 4 ** (tex.match(REPEATING)?.length ?? 0);
  if (REFUSED.test(tex) || UNBOUNDED_ENVIRONMENT.test(tex) || work > WORK_MAX) return null;
  const uncommented = tex.replaceAll(/\\[^]|%/g, (token) => (token === '%' ? '\\%' : token));
  try {
    // oxlint-disable-next-line no-underscore-dangle -- Temml's name for its tree, which `render` would attach with `style` attributes.
    const root = temml.__renderToMathMLTree(uncommented, { ...OPTIONS, displayMode }) as MathNode;
    const nodes = [root];
    for (const node of nodes) {
      if (nodes.push(...(node.children ?? [])) > NODES_MAX) return null;
      moveStyleAttribute(node);
    }
    return showsWholeSource(tex, root) ? root : null;
  } catch {
    // Not only `ParseError`: deep nesting overflows the stack.
    return null;
  }
}

/** The content security policy forbids the `style` attribute, but not the same style through the CSSOM. */
function moveStyleAttribute(node: MathNode): void {
  if (node.attributes?.style === undefined) return;
  node.style = { cssText: node.attributes.style, ...node.style };
  delete node.attributes.style;
}
