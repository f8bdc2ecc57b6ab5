/** Automated accessibility audit of a window with axe-core. */
import { AxeBuilder } from '@axe-core/playwright';
import type { AppDriver } from './electron-app.ts';

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The axe rules that depend on colours. All others give the same result in both themes. */
const colourRules = ['color-contrast', 'link-in-text-block'];

/** Returns axe's violations in both themes, one line each. */
export async function axeViolations(app: Pick<AppDriver, 'page'>): Promise<readonly string[]> {
  const found: string[] = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    await app.page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const isFirst = colorScheme === 'light';
    // axe is still loaded from the first pass. The source must not be empty, or all of axe is injected again.
    const axe = new AxeBuilder({ page: app.page, ...(isFirst ? {} : { axeSource: ';' }) })
      // Legacy mode: the default mode needs a second page, which Electron does not offer.
      .setLegacyMode(true)
      // These elements forward the focus at once, which axe cannot detect.
      .exclude('[data-base-ui-focus-guard]')
      // Skip the details of rules that pass.
      .options({ resultTypes: ['violations'] });
    if (isFirst) axe.withTags(tags);
    else axe.withRules(colourRules);
    const { violations } = await axe.analyze();
    for (const { id, nodes } of violations) {
      for (const node of nodes) found.push(`${colorScheme} ${id}: ${node.html.slice(0, 160)}`);
    }
  }
  return found;
}
