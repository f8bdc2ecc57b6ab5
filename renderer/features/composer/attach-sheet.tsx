/** The composer's only menu in touch mode: camera, photos and files, and then its children. */
import { Camera, Image, Paperclip, Plus } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { Place } from '../../store/composer/place.ts';
import { useActions } from '../../store/store-context.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';

/** `accept` and `capture` decide which picker the phone opens. */
const SOURCES = [
  { source: 'camera', Icon: Camera, picker: { accept: 'image/*', capture: 'environment' } },
  { source: 'photos', Icon: Image, picker: { accept: 'image/*,video/*', multiple: true } },
  { source: 'file', Icon: Paperclip, picker: { multiple: true } },
] as const;

export function AttachSheet(props: { readonly place: Place; readonly children: ReactNode }) {
  const { attachFiles } = useActions();
  // The inputs are outside the sheet, which closes before the picker answers.
  const inputs = useRef(new Map<string, HTMLInputElement | null>());
  return (
    <>
      {SOURCES.map(({ picker, source }) => (
        <FileInput
          key={source}
          ref={(input) => void inputs.current.set(source, input)}
          aria-label={t.touch.sources[source]}
          {...picker}
          onFiles={(files) => attachFiles(props.place, files)}
        />
      ))}
      <MenuButton
        className="attach-sheet"
        label={t.touch.attach}
        icon={<Plus size={18} aria-hidden />}
      >
        {SOURCES.map(({ Icon, source }) => (
          <MenuItem
            key={source}
            Icon={Icon}
            label={t.touch.sources[source]}
            onClick={() => inputs.current.get(source)?.click()}
          />
        ))}
        {props.children}
      </MenuButton>
    </>
  );
}
