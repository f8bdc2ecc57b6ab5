/** The buttons that add, change and remove the user's or the group's picture. */
import { Camera } from 'lucide-react';
import { lazy, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { pictureFileAt } from '../../store/files/picture-copy.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';

const CropDialog = lazy(async () => ({ default: (await import('./crop-dialog.tsx')).CropDialog }));

export function PictureEditor({
  hasPicture,
  of,
}: {
  readonly of: 'self' | 'group';
  readonly hasPicture: boolean;
}) {
  const { setPicture } = useActions();
  const input = useRef<HTMLInputElement>(null);
  const chooser = useRef<HTMLButtonElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const { problem, run } = useCommand();

  async function remove(): Promise<void> {
    chooser.current?.focus();
    await run(() => setPicture({ of, bytes: null }));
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
      {of === 'self' && !hasPicture && <PictureFromElsewhere onChoose={setFile} />}
      {hasPicture && <Button onClick={() => void remove()}>{t.pictures.remove}</Button>}
      {problem !== null && <p role="alert">{problem}</p>}
      {file !== null && (
        <OnDemand onClose={() => setFile(null)}>
          <CropDialog
            file={file}
            isGroup={of === 'group'}
            onSave={(bytes) => setPicture({ of, bytes })}
            onClose={() => setFile(null)}
          />
        </OnDemand>
      )}
    </>
  );
}

/** Offers the user's picture of another group. It is never copied unasked, because it would link the two memberships. */
function PictureFromElsewhere({ onChoose }: { readonly onChoose: (file: File) => void }) {
  const { showWarning } = useActions();
  const group = useChat(({ app }) =>
    app.groups.find(({ ownPicture, ref }) => ownPicture !== undefined && ref !== app.selected),
  );
  const url = useLoadableUrl(
    group?.ownPicture === undefined ? null : attachmentUrl(group.ref, group.ownPicture, ['avatar']),
  );
  if (url === undefined) return null;
  return (
    <Button
      onClick={() =>
        void pictureFileAt(url).then(onChoose, () => showWarning(t.pictures.unreadable))
      }
    >
      {t.pictures.reuse}
    </Button>
  );
}
