/** The overflow sheet: free play, speed, language and links. */
import { SpeedPicker } from '../controls.tsx';
import { PlaygroundLanguagePicker, ModePicker, ThemeButton } from '../header.tsx';
import { ShareButtons } from '../share-buttons.tsx';
import { texts } from '../../i18n/index.ts';
import { BottomSheet } from './sheet.tsx';

export function MoreSheet(props: { readonly isOpen: boolean; readonly onClose: () => void }) {
  const { isOpen, onClose } = props;
  return (
    <BottomSheet title={texts.title} isOpen={isOpen} onClose={onClose}>
      <ModePicker onChoose={onClose} />
      <label>
        {texts.speed} <SpeedPicker />
      </label>
      <label>
        {texts.language} <PlaygroundLanguagePicker />
      </label>
      <div>
        <ThemeButton />
      </div>
      <ShareButtons onShared={onClose} />
    </BottomSheet>
  );
}
