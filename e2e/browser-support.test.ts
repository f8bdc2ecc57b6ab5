/** Holds the page's own scripts and styles, its test for old browsers and the docs against shared/browsers.ts. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BROWSERS, listBrowsers } from '../shared/browsers.ts';
import { firstVersion, tooNewInScripts, tooNewInStyles } from './browser-features.ts';

/** Uses of what a supported browser lacks, as “FEATURE in FILE”, that do no harm. */
const TOLERATED = [
  // The code has a fallback, or does without.
  /field-sizing in .*\/composer\.css/,
  /anchor.* in .*\/selection-checkbox\.css/,
  /highlight.* in .*\/(use-highlights\.ts|search-panel\.css)/i,
  /Navigator\.share in .*\/use-share\.ts/,
  /Navigator\.(canShare|share) in .*\/offer-file\.ts/,
  /setAppBadge in .*\/app-badge\.ts/,
  /webkitGetAsEntry in .*\/dropped-files\.ts/,
  /(wakeLock|getDisplayMedia|[sS]inkId|setCodecPreferences|contentHint) in .*\/calls\//,
  // The failure is reported to the user.
  /ClipboardItem in .*\/(bridge\.ts|icon-hints\.tsx)/,
  /^\.results in .*\/webauthn\.ts/,
  // Finish that nobody misses.
  /\.(imageSmoothingQuality|caret-animation|selection|starting-style|text-wrap\.pretty) /,
  /\.(scrollbar-gutter|scrollbar-width|overflow-clip-margin) /,
  // Only where there is a mouse.
  /css\.properties\.(cursor\.\w+|resize) /,
  // They switch off what a browser without them does not do.
  /\.(overflow-anchor|-webkit-tap-highlight-color|-webkit-touch-callout) /,
  // Members of a style and of a syntax tree, which only have the name of something new.
  /^\.(colorScheme in .*\/chat\.tsx|properties in .*\/code\.tsx)/,
];

const root = new URL('..', import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, root), 'utf8');

function sourcesOfPage(kind: RegExp): Map<string, string> {
  const files = [
    'web/peer',
    'main/groups',
    'main/user',
    'main/peer',
    'main/util',
    'renderer',
    'shared',
  ].flatMap((folder) =>
    readdirSync(new URL(folder, root), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${folder}/${file.replaceAll('\\', '/')}`,
    ),
  );
  const isShipped = (file: string): boolean =>
    !/\.(test|acceptance)\.|\/(testing|sim)\//.test(file);
  return new Map(files.filter((f) => kind.test(f) && isShipped(f)).map((f) => [f, read(f)]));
}

test('the page uses nothing that a supported browser lacks', () => {
  const uses = [
    ...tooNewInScripts(sourcesOfPage(/\.tsx?$/)),
    ...[...sourcesOfPage(/\.css$/)].map(([file, css]) => [file, tooNewInStyles(css)] as const),
  ].flatMap(([file, features]) => [...new Set(features)].map((feature) => `${feature} in ${file}`));
  expect(uses.filter((use) => !TOLERATED.some((pattern) => pattern.test(use)))).toEqual([]);
  expect(TOLERATED.filter((pattern) => !uses.some((use) => pattern.test(use)))).toEqual([]);
});

test.each([
  ['Promise.try(f)', 'javascript.builtins.Promise.try'],
  ['URL.parse(a)', 'api.URL.parse_static'],
  ['new CloseWatcher()', 'api.CloseWatcher'],
  ['requestIdleCallback(f)', 'api.Window.requestIdleCallback'],
  ['navigator.vibrate(1)', 'api.Navigator.vibrate'],
  ['a.isSubsetOf(b.toSorted())', '.isSubsetOf'],
])('%s is found', (source, feature) => {
  expect(tooNewInScripts(new Map([['a.ts', source]])).get('a.ts')).toEqual([feature]);
});

test.each([
  ['a { anchor-name: --a; }', 'css.properties.anchor-name'],
  ['a { text-wrap: pretty; }', 'css.properties.text-wrap.pretty'],
  ['a { order: sibling-index(); }', 'css.types.sibling-index'],
  ['a:open:has(b) { color: red; }', 'css.selectors.open'],
  ['@view-transition {}', 'css.at-rules.view-transition'],
])('%s is found', (source, feature) => {
  expect(tooNewInStyles(source)).toEqual([feature]);
});

test('the features by which the page tells an old browser came with the supported versions', () => {
  const probes = [
    'css.types.color.light-dark',
    'css.types.round',
    'javascript.builtins.Intl.Segmenter',
  ];
  for (const probe of probes)
    expect(read('web/peer/page/is-supported.ts')).toContain(probe.split('.').at(-1));
  for (const [browser, version] of Object.entries(BROWSERS))
    expect(Math.max(...probes.map((probe) => firstVersion(probe, browser as never)))).toBe(version);
});

test('the docs name the supported browsers', () => {
  expect(read('docs/phone.md')).toContain(listBrowsers('or'));
});
