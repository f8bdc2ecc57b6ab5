/** Automated accessibility audit of a window with axe-core. */
import { createRequire } from 'node:module';
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { sampleOf } from '../setup/sample.ts';
import type { AppDriver } from './electron-app.ts';

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The axe rules that depend on colours. All others give the same result in both themes. */
const colourRules = ['color-contrast', 'link-in-text-block'];
let themes: readonly ('light' | 'dark')[] = ['dark', 'light'];
const source = createRequire(import.meta.resolve('@axe-core/playwright')).resolve(
  'axe-core/axe.min.js',
);

/** Returns axe's violations in both themes, one line each. A sampled run takes the themes in turns, one for each call. */
export async function axeViolations({ page }: Pick<AppDriver, 'page'>): Promise<readonly string[]> {
  // AxeBuilder would inject its unminified source twice for each audit.
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(readFileSync(source, 'utf8'));
  const found: string[] = [];
  themes = themes.toReversed();
  for (const [pass, colorScheme] of sampleOf(themes, 1).entries()) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    // The source must not be empty, or the builder takes its own.
    const axe = new AxeBuilder({ page, axeSource: ';' })
      // Legacy mode: the default mode needs a second page, which Electron does not offer.
      .setLegacyMode(true)
      // These elements forward the focus at once, which axe cannot detect.
      .exclude('[data-base-ui-focus-guard]')
      // Skip the details of rules that pass.
      .options({ resultTypes: ['violations'] });
    if (pass === 0) axe.withTags(tags);
    else axe.withRules(colourRules);
    const { violations } = await axe.analyze();
    for (const { id, nodes } of violations) {
      for (const node of nodes) found.push(`${colorScheme} ${id}: ${node.html.slice(0, 160)}`);
    }
  }
  return found;
}
