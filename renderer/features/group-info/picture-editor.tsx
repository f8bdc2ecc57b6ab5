/** The buttons that add, change and remove the picture of the user's profile, or of the group. */
import { Camera } from 'lucide-react';
import { lazy, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';

const CropDialog = lazy(async () => ({ default: (await import('./crop-dialog.tsx')).CropDialog }));

export function PictureEditor(props: {
  readonly of: 'self' | 'group';
  readonly hasPicture: boolean;
  readonly onSaved?: () => void;
}) {
  const { hasPicture, of } = props;
  const { setPicture, setProfilePicture } = useActions();
  const input = useRef<HTMLInputElement>(null);
  const chooser = useRef<HTMLButtonElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const { problem, run } = useCommand();

  async function save(bytes: Uint8Array | null) {
    const saved = await (of === 'self' ? setProfilePicture({ bytes }) : setPicture({ of, bytes }));
    if (saved.ok) props.onSaved?.();
    return saved;
  }

  async function remove(): Promise<void> {
    chooser.current?.focus();
    await run<unknown>(() => save(null));
  }

  return (
    <>
      <FileInput
        ref={input}
        accept="image/*,.heic,.heif"
        onFiles={([picked]) => setFile(picked ?? null)}
      />
      <Button ref={chooser} look="soft" onClick={() => input.current?.click()}>
        <Camera size={16} aria-hidden />
        {hasPicture ? t.pictures.change : t.pictures.add}
      </Button>
      {hasPicture && <Button onClick={() => void remove()}>{t.pictures.remove}</Button>}
      {problem !== null && <p role="alert">{problem}</p>}
      {file !== null && (
        <OnDemand onClose={() => setFile(null)}>
          <CropDialog
            file={file}
            isGroup={of === 'group'}
            onSave={save}
            onClose={() => setFile(null)}
          />
        </OnDemand>
      )}
    </>
  );
}
