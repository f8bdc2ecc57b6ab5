/** Opens the native file picker and attaches the chosen files to the draft. */
import { Paperclip } from 'lucide-react';
import { useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { Place } from '../../store/composer/place.ts';
import { useActions } from '../../store/store-context.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { IconButton } from '../../ui/icon-button.tsx';

export function FileButton({ place }: { readonly place: Place }) {
  const { attachFiles } = useActions();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <FileInput
        ref={input}
        multiple
        aria-label={t.files.choose}
        onFiles={(files) => attachFiles(place, files)}
      />
      <IconButton
        className="composer-file"
        Icon={Paperclip}
        label={t.files.choose}
        onClick={() => input.current?.click()}
      />
    </>
  );
}
