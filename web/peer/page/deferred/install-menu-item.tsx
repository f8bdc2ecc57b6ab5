/** The item in the conversation's menu that puts the page on the Home Screen. */
import { SquarePlus } from 'lucide-react';
import { MenuItem } from '../../../../renderer/ui/menu/menu-item.tsx';
import { pageTexts } from '../../i18n/texts.ts';
import { install, useCanInstall } from '../install-hint.tsx';

export function InstallMenuItem() {
  if (!useCanInstall()) return null;
  return <MenuItem Icon={SquarePlus} label={pageTexts().install.menu} onClick={install} />;
}
