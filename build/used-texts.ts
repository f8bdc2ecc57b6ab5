/**
 * Drops the entries of the message catalogues that a bundle never reads. A browser needs none of those that only the desktop app shows.
 */
import { type ESTree, parseSync, type Plugin, Visitor } from 'vite';

const CATALOGUE_PART = /\/shared\/i18n\/(?:en|de)\/[^/]+\.ts$/;
/** The modules through which `t` gets its entries. */
const CATALOGUE_INDEX = /\/shared\/i18n\/(?:en|de|texts)\.ts$/;
const MARKER = /IS_TEXT_USED\("([^"]+)", "([^"]+)"\)/g;

/** The usage is known only after the last module. So each entry first gets a marker as its condition, and the minifier drops the false ones. */
export function onlyUsedTexts(): Plugin {
  const paths = new Set<string>();
  return {
    name: 'only-used-texts',
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /node_modules/ } },
      handler(code, id) {
        if (CATALOGUE_PART.test(id)) return { code: withMarkers(code, id), map: null };
        if (code.includes('texts.ts')) for (const path of pathsReadBy(code, id)) paths.add(path);
        return null;
      },
    },
    renderChunk(code) {
      const isImportedDirectly = (id: string): boolean =>
        (this.getModuleInfo(id)?.importers ?? []).some(
          (importer) =>
            !CATALOGUE_INDEX.test(importer) ||
            (!importer.endsWith('/texts.ts') && isImportedDirectly(importer)),
        );
      const isUsed = (path: string, id: string): boolean =>
        ['t', path.slice(0, path.lastIndexOf('.')), path].some((part) => paths.has(part)) ||
        isImportedDirectly(decodeURI(id));
      const decide = (_: string, path: string, id: string): string => String(isUsed(path, id));
      return { code: code.replaceAll(MARKER, decide), map: null };
    },
  };
}

/** Turns each `key: value` of a section into `key: IS_TEXT_USED("t.section.key", id) && (value)`. */
function withMarkers(code: string, id: string): string {
  const sections = parseSync(id, code).program.body.flatMap((node) =>
    node.type === 'ExportNamedDeclaration' && node.declaration?.type === 'VariableDeclaration'
      ? node.declaration.declarations.flatMap(({ init }) => propertiesOf(init))
      : [],
  );
  const entries = sections.flatMap(([section, object]) =>
    propertiesOf(object).map(([key, value]) => ({ path: `t.${section}.${key}`, value })),
  );
  return entries.reduceRight((text, { path, value: { start, end } }) => {
    const marker = `IS_TEXT_USED("${path}", "${encodeURI(id)}")`;
    return `${text.slice(0, start)}${marker} && (${text.slice(start, end)})${text.slice(end)}`;
  }, code);
}

/** An object literal's properties of the form `name: value`. */
function propertiesOf(node: ESTree.Expression | null): (readonly [string, ESTree.Expression])[] {
  if (node?.type !== 'ObjectExpression') return [];
  return node.properties.flatMap((property) => {
    if (property.type !== 'Property' || property.kind !== 'init') return [];
    const { computed, key, method, shorthand, value } = property;
    return key.type !== 'Identifier' || computed || method || shorthand ? [] : [[key.name, value]];
  });
}

/** What a module reads: `t.section.key`, or all of `t.section` or of `t` where it passes that on or computes a key. */
function pathsReadBy(code: string, id: string): readonly string[] {
  const pathByStart = new Map<number, string>();
  const imported = new Set<number>();
  const isT = (node: ESTree.Node): boolean => node.type === 'Identifier' && node.name === 't';
  new Visitor({
    ImportSpecifier({ local }) {
      if (isT(local)) imported.add(local.start);
    },
    Identifier(node) {
      if (isT(node) && !imported.has(node.start)) pathByStart.set(node.start, 't');
    },
    // `t`, `t.section` and `t.section.key` start at the same offset, and are left in this order.
    'MemberExpression:exit'({ computed, object, property, start }) {
      const path = pathByStart.get(start);
      const isLonger = !computed && path === code.slice(start, object.end);
      if (isLonger && property.type === 'Identifier' && path.split('.').length < 3)
        pathByStart.set(start, `${path}.${property.name}`);
    },
    ImportNamespaceSpecifier({ start }) {
      if (/^\* as \w+ from ["'][^"']*\/texts\.ts/.test(code.slice(start)))
        pathByStart.set(start, 't');
    },
  }).visit(parseSync(id, code).program);
  return [...pathByStart.values()];
}
