/**
 * Temml's style sheet, with its font embedded. Without it Chromium draws neither `\overline` nor `\cancel`. In a bundle this
 * module is replaced by its value (build/formula-style.ts).
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

function read(name: string): Buffer {
  return readFileSync(createRequire(import.meta.url).resolve(`temml/dist/${name}`));
}

export const TEMML_STYLE: string = read('Temml-Local.css')
  .toString()
  .replaceAll(/\/\*.*?\*\//gs, '')
  .replaceAll(/\s+/g, ' ')
  .replace('Temml.woff2', `data:font/woff2;base64,${read('Temml.woff2').toString('base64')}`);
