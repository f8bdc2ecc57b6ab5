import { join } from 'node:path';
import { build } from 'vite';
import { expect, test } from 'vitest';
import { onlyUsedTexts } from '../../build/used-texts.ts';
import { root } from '../../scripts/lib/paths.mjs';
import { german } from '../../shared/i18n/de.ts';
import { english } from '../../shared/i18n/en.ts';

const ENTRY = join(root, 'shared', 'i18n', 'entry.ts').replaceAll('\\', '/');

/** The minified bundle of a module that lies beside the catalogues. */
async function bundleOf(source) {
  const entry = {
    name: 'entry',
    resolveId: (id) => (id === ENTRY ? id : null),
    load: (id) => (id === ENTRY ? source : null),
  };
  const { output } = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [entry, onlyUsedTexts()],
    build: { write: false, rolldownOptions: { input: ENTRY } },
  });
  return output[0].code;
}

test('a bundle keeps, in both languages, the entries that it names and the sections that it indexes', async () => {
  const code = await bundleOf(`
    import { setAppLanguage, t } from './texts.ts';
    import { touch } from './en/touch.ts';
    setAppLanguage(globalThis.choice, 'en');
    console.log(t.status.copyAddress.length, t.groupInfo[globalThis.key], touch);
  `);
  for (const { groupInfo, status } of [english, german]) {
    expect(code).toContain(status.copyAddress);
    expect(code).toContain(groupInfo.adminsOnly);
    expect(code).not.toContain(status.slow);
  }
  expect(code).toContain(english.touch.showDetailsHint);
  expect(code).not.toContain('IS_TEXT_USED');
});

test.each([
  `import { t } from './texts.ts'; console.log(t);`,
  `import { t as texts } from './texts.ts'; console.log(texts.status.slow);`,
  `import * as texts from './texts.ts'; console.log(texts);`,
  `import { english } from './en.ts'; console.log(english.status.slow);`,
])('a bundle keeps everything if its reads are unknown: %s', async (source) => {
  expect(await bundleOf(source)).toContain(english.status.slow);
});
