/** Replaces main/export/formula-style.ts, which reads from node_modules, by its value. */
import type { Plugin } from 'vite';
import { TEMML_STYLE } from '../main/export/formula-style.ts';

export function inlineFormulaStyle(): Plugin {
  return {
    name: 'inline-formula-style',
    load: (id) =>
      id.endsWith('/main/export/formula-style.ts')
        ? `export const TEMML_STYLE = ${JSON.stringify(TEMML_STYLE)};`
        : null,
  };
}
