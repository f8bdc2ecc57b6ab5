/** Turns a typeset formula into DOM nodes, and brings its style sheet. Loaded on demand. */
import 'temml/dist/Temml-Local.css';
import { typeset } from '../../../shared/markup/typeset.ts';

/** Null for TeX that {@link typeset} refuses. */
export function mathElementOf(tex: string, displayMode: boolean): Element | null {
  return (typeset(tex, displayMode)?.toNode() as Element | undefined) ?? null;
}
