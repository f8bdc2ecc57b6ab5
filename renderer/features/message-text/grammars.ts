/**
 * Syntax highlighting for common languages. The module is large, so it is loaded with the first code block that names a
 * language.
 */
import { common, createLowlight } from 'lowlight';

const lowlight = createLowlight(common);

/** A node of highlighted code: plain text or a classified token. */
export type CodePart = ReturnType<typeof lowlight.highlight>['children'][number];

/** Tokenises code; null for an unsupported language. */
export function partsOf(code: string, language: string): readonly CodePart[] | null {
  return lowlight.registered(language) ? lowlight.highlight(language, code).children : null;
}
