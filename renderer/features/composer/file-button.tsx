/** Opens the native file picker and attaches the chosen files to the draft. */
import { Paperclip } from 'lucide-react';
import { useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';

export function FileButton() {
  const { attachFiles } = useActions();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={t.files.choose}
        onChange={({ target }) => {
          attachFiles([...(target.files ?? [])]);
          // Reset, so that choosing the same file again fires `change`.
          target.value = '';
        }}
      />
      <button
        type="button"
        className="icon-button composer-file"
        aria-label={t.files.choose}
        title={t.files.choose}
        onClick={() => input.current?.click()}
      >
        <Paperclip size={18} aria-hidden />
      </button>
    </>
  );
}
