/**
 * Finds the web platform's features that a source uses, by the names in MDN's compatibility data. It knows no types: of
 * `a.b` it reports `b` only if `a` is a global, or if every interface with such a member is too new.
 */
import type { CompatData, Identifier, SimpleSupportStatement } from '@mdn/browser-compat-data';
import { createRequire } from 'node:module';
import { parseSync, Visitor } from 'vite';
import { BROWSERS } from '../shared/browsers.ts';

const data = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;

const MDN_NAMES = {
  Chrome: ['chrome', 'chrome_android'],
  Firefox: ['firefox', 'firefox_android'],
  Safari: ['safari', 'safari_ios'],
} as const;

type Browser = keyof typeof BROWSERS;

/** The globals whose interface has another name. */
const INSTANCES: Record<string, string> = {
  document: 'Document',
  navigator: 'Navigator',
  window: 'Window',
};

const interfaces: Record<string, Identifier> = { ...data.api, ...data.javascript['builtins'] };

/** For each name of a member, the paths of the interfaces that have it. */
const owners = Map.groupBy(
  Object.entries(interfaces).flatMap(([owner, members]) =>
    Object.keys(members).map((member) => [member, `${pathOf(owner)}.${member}`] as const),
  ),
  ([member]) => member,
);

function pathOf(global: string): string {
  return global in data.api ? `api.${global}` : `javascript.builtins.${global}`;
}

function featureAt(path: string): Identifier['__compat'] {
  const step = (node: unknown, key: string): unknown => (node as Identifier | undefined)?.[key];
  return (path.split('.').reduce(step, data) as Identifier | undefined)?.['__compat'];
}

/** The version from which a browser and its phone version have the feature; 0 for what MDN does not list. */
export function firstVersion(path: string, browser: Browser): number {
  const support = featureAt(path)?.support;
  if (support === undefined) return 0;
  const counts = (way: SimpleSupportStatement): boolean =>
    // The build adds the prefixes of styles.
    (way.prefix === undefined || path.startsWith('css.')) &&
    (way.flags ?? way.alternative_name) === undefined &&
    // A partial implementation ends where the full one begins.
    (way.version_removed === undefined || way.partial_implementation === true);
  const versionOf = ({ version_added }: SimpleSupportStatement): number =>
    parseFloat(String(version_added).replace('≤', '')) || Infinity;
  const ways = MDN_NAMES[browser].map((name) => [support[name] ?? []].flat().filter(counts));
  return Math.max(...ways.map((all) => Math.min(...all.map(versionOf))));
}

function isTooNew(path: string): boolean {
  return Object.entries(BROWSERS).some(
    ([browser, version]) => firstVersion(path, browser as Browser) > version,
  );
}

/** The properties, keywords, functions, selectors and at-rules that a supported browser lacks. */
export function tooNewInStyles(source: string): readonly string[] {
  const css = source.replaceAll(/\/\*[^]*?\*\//g, '');
  const all = (pattern: RegExp, text = css): string[] =>
    [...text.matchAll(pattern)].map((match) => match[1] ?? '');
  const declared = [...css.matchAll(/([\w-]+):\s([^;{}]+);/g)].flatMap(([, name, value]) => {
    const property = `css.properties.${name}`;
    if (isTooNew(property)) return property;
    return all(/([a-z][\w-]*)/g, value).map((word) => `${property}.${word}`);
  });
  const functions = all(/(?<![:\w-])([\w-]+)\(/g).flatMap((name) =>
    ['', 'color.', 'image.', 'gradient.', 'basic-shape.'].map((kind) => `css.types.${kind}${name}`),
  );
  return [
    ...declared,
    ...functions,
    ...all(/:([a-z][\w-]*)/g).map((name) => `css.selectors.${name}`),
    ...all(/@([\w-]+)/g).map((name) => `css.at-rules.${name}`),
    ...all(/\(([\w-]+): /g).map((name) => `css.at-rules.media.${name}`),
  ].filter(isTooNew);
}

/** For each of these scripts, the globals and members that a supported browser lacks. */
export function tooNewInScripts(
  sources: ReadonlyMap<string, string>,
): ReadonlyMap<string, readonly string[]> {
  /** Names that the scripts give to something of their own. */
  const own = new Set<string>();
  const uses = [...sources].map(([file, source]) => {
    const [paths, members, imported] = [new Set<string>(), new Set<string>(), new Set<string>()];
    const declare = ({ key }: { readonly key: object }): void =>
      void ('name' in key && own.add(String(key.name)));
    const useGlobal = (node: { readonly type: string }): string | null => {
      const name = node.type === 'Identifier' && 'name' in node ? String(node.name) : null;
      if (name === null || imported.has(name)) return null;
      if (/^[A-Z]/.test(name)) paths.add(pathOf(name));
      return name;
    };
    new Visitor({
      ImportSpecifier: ({ local }) => void imported.add(local.name),
      ImportNamespaceSpecifier: ({ local }) => void imported.add(local.name),
      MethodDefinition: declare,
      PropertyDefinition: declare,
      TSMethodSignature: declare,
      TSPropertySignature: declare,
      ObjectExpression: ({ properties }) => properties.forEach((p) => 'key' in p && declare(p)),
      NewExpression: ({ callee }) => void useGlobal(callee),
      CallExpression({ callee }) {
        const name = useGlobal(callee);
        if (name !== null && /[a-z][A-Z]/.test(name)) paths.add(`api.Window.${name}`);
      },
      MemberExpression({ computed, object, property }) {
        if (object.type === 'Identifier' && imported.has(object.name)) return;
        const name = useGlobal(object);
        if (computed || property.type !== 'Identifier') return;
        const global = name === null ? '' : (INSTANCES[name] ?? name);
        if (!/^[A-Z]/.test(global) || !(global in interfaces)) members.add(property.name);
        else
          for (const end of ['', '_static']) paths.add(`${pathOf(global)}.${property.name}${end}`);
      },
    }).visit(parseSync(file, source).program);
    return { file, members, paths };
  });
  const tooNewMember = (name: string): string[] =>
    !own.has(name) && owners.get(name)?.every(([, path]) => isTooNew(path)) ? [`.${name}`] : [];
  return new Map(
    uses.map(({ file, members, paths }) => [
      file,
      [...[...paths].filter(isTooNew), ...[...members].flatMap(tooNewMember)],
    ]),
  );
}
