/** Checks that window tests take UI texts from the i18n catalogues, so that rewording a text breaks no test. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { teachingEnglish as protocol } from '../teaching/i18n/en.ts';
import { t } from '../shared/i18n/texts.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const CATALOGUES = ['shared/i18n/en', 'shared/i18n/de', 'teaching/i18n', 'web/site/i18n'];

/** Code that ends where a locator takes its text. */
const LOCATOR =
  /(?:getBy(?:Text|Label|Placeholder|Title)\(|getByRole\('\w+',\s*\{\s*name:|hasText:)\s*$/;
/** Code that ends where a test title or an error message begins. */
const PROSE = /\b(?:test|describe|Error|must|until|statusWhere)(?:\.\w+\(.*\))?\(\s*$/;
/** Sample content in the catalogues, which tests may type as well. */
const SAMPLES = new Set([
  t.start.groupNameExample,
  ...Object.values({ ...t.lists.form.examples, ...t.inspector.said, ...protocol.said }),
  ...protocol.names,
  ...protocol.phrases,
]);

interface Literal {
  readonly text: string;
  /** Offset in the source. */
  readonly start: number;
}

/** Strings, the fixed parts of templates, and regular expressions without their anchors and escapes. */
function literalsIn(source: string): readonly Literal[] {
  const found: Literal[] = [];
  new Visitor({
    Literal: (node) => {
      const text = 'regex' in node ? node.regex.pattern.replaceAll(/[\\^$]/g, '') : node.value;
      if (typeof text === 'string') found.push({ text: text.trim(), start: node.start });
    },
    TemplateElement: ({ start, value }) => found.push({ text: value.raw.trim(), start }),
  }).visit(parseSync('export-source.ts', source).program);
  return found;
}

function filesIn(folder: string): readonly string[] {
  const names = readdirSync(join(root, folder)).filter((name) => name.endsWith('.ts'));
  return names.map((name) => `${folder}/${name}`);
}

function read(file: string): string {
  return readFileSync(join(root, file), 'utf8');
}

function wordsIn(text: string): number {
  return text.match(/[\p{L}’]{2,}/gu)?.length ?? 0;
}

const texts = CATALOGUES.flatMap(filesIn)
  .filter((file) => !file.includes('.test.'))
  .flatMap((file) => literalsIn(read(file)).map(({ text }) => text))
  .filter((text) => wordsIn(text) > 0 && !text.startsWith('.') && !SAMPLES.has(text));
const sentences = texts.filter((text) => wordsIn(text) >= 3);

/** In a locator, a whole label or two words of one count as copied; elsewhere, three words. */
function copiesIn(source: string): readonly string[] {
  const isCopied = ({ start, text }: Literal): boolean => {
    const before = source.slice(Math.max(0, start - 80), start);
    if (PROSE.test(before) || SAMPLES.has(text)) return false;
    const isLocator = LOCATOR.test(before);
    if (isLocator && /^\p{Lu}/u.test(text) && texts.includes(text)) return true;
    if (wordsIn(text) >= (isLocator ? 2 : 3) && texts.some((it) => it.includes(text))) return true;
    return sentences.some((sentence) => text.includes(sentence));
  };
  return literalsIn(source)
    .filter(isCopied)
    .map(({ text }) => text);
}

test('no window test copies a text of the product', () => {
  const files = filesIn('e2e/app');
  expect(files).toContain('e2e/app/electron-app.ts');
  const copies = files.flatMap((file) => copiesIn(read(file)).map((text) => `${file}: ${text}`));
  expect(copies, 'use the key, such as t.invite.copied').toEqual([]);
});

test.each([
  [`page.getByRole('button', { name: ${JSON.stringify(t.common.cancel)} })`, 1],
  [`page.getByText(/^${t.conversation.toLatest}/)`, 1],
  [`expect(shown).toBe(${JSON.stringify(t.rows.founded('Ada'))})`, 1],
  [`page.getByText(t.common.cancel); app.say('Who drives to the cabin?')`, 0],
])('%s has %i copies', (source, copies) => {
  expect(copiesIn(source)).toHaveLength(copies);
});

// Tests are not type-checked, and a locator whose name is `undefined` matches everything.
test('every text key that a window test names exists', () => {
  const keys = filesIn('e2e/app').flatMap(
    (file) => read(file).match(/(?<![\w./-])t(?:\.\w+)+/g) ?? [],
  );
  const isMissing = (key: string): boolean =>
    key
      .split('.')
      .slice(1)
      .reduce((texts, name) => texts?.[name], t) === undefined;
  expect(keys.length).toBeGreaterThan(100);
  expect(keys.filter(isMissing)).toEqual([]);
});
