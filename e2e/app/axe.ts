/** Automated accessibility audit of a window with axe-core. */
import { AxeBuilder } from '@axe-core/playwright';
import type { App } from './electron-app.ts';

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** Those of its rules that look at colours. The others find the same in both themes. */
const colourRules = ['color-contrast', 'link-in-text-block'];

/** What axe finds in both themes, each finding as one line. */
export async function findings(app: Pick<App, 'page'>): Promise<readonly string[]> {
  const found: string[] = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    await app.page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const isFirst = colorScheme === 'light';
    // The page still has axe from the first look; an empty script would stand for all of it.
    const axe = new AxeBuilder({ page: app.page, ...(isFirst ? {} : { axeSource: ';' }) })
      // Electron has no second page to run in, which the modern mode needs.
      .setLegacyMode(true)
      // These elements hand the focus on as soon as they get it, which axe can't see.
      .exclude('[data-base-ui-focus-guard]')
      // It need not describe what is right.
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
