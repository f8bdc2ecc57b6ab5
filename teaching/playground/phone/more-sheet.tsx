/** The overflow sheet: free play, speed, language and links. */
import type { Language } from '../../../shared/i18n/texts.ts';
import { Speed } from '../controls.tsx';
import { LanguageChoice, Modes, ThemeButton } from '../header.tsx';
import { ShareButtons } from '../share-buttons.tsx';
import { texts } from '../../i18n/index.ts';
import { Sheet } from './sheet.tsx';

export function MoreSheet(props: {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  readonly onLanguage: (language: Language) => void;
}) {
  const { isOpen, onClose, onLanguage } = props;
  return (
    <Sheet title={texts.title} isOpen={isOpen} onClose={onClose}>
      <Modes onChoose={onClose} />
      <label>
        {texts.speed} <Speed />
      </label>
      <label>
        {texts.language} <LanguageChoice onLanguage={onLanguage} />
      </label>
      <div>
        <ThemeButton />
      </div>
      <ShareButtons onShared={onClose} />
    </Sheet>
  );
}
