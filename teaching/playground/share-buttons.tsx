/** Exports a run as a link or a file, and imports one. */
import { FolderOpen, Link, Save } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useListener } from '../../renderer/hooks/use-listener.ts';
import { FileInput } from '../../renderer/ui/file-input.tsx';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { offerFile } from '../../renderer/ui/offer-file.ts';
import { timelineFromRecording } from '../../shared/trace/recording.ts';
import { type SharedRun, runFromHash, parseRun, runToHash, serializeRun } from './run/share.ts';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';

/** How long a notice stays. */
const NOTICE_MS = 6_000;

/** `onShared` is called once the user has chosen an option. */
export function ShareButtons({ onShared }: { readonly onShared?: () => void }) {
  const { isRecorded } = usePlaygroundState();
  const file = useRef<HTMLInputElement>(null);
  const [notice, setNotice] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setNotice(''), NOTICE_MS);
    return () => clearTimeout(timer);
  }, [notice]);

  useRunInUrl();

  const copy = async (): Promise<void> => {
    history.replaceState(null, '', `#${runToHash(session.store.getState())}`);
    const isCopied = await navigator.clipboard.writeText(location.href).then(
      () => true,
      () => false,
    );
    setNotice(isCopied ? texts.copied : texts.inAddress);
    onShared?.();
  };
  const save = (): void => {
    const text = serializeRun(session.store.getState());
    void offerFile(new File([text], texts.fileName, { type: 'application/json' }));
  };
  const open = async (chosen: File | undefined): Promise<void> => {
    if (chosen === undefined) return;
    onShared?.();
    const text = await chosen.text();
    const timeline = timelineFromRecording(text);
    if (timeline === null) return show(parseRun(text), 'file');
    session.showRecording(timeline);
    session.setDamaged(null);
  };
  return (
    <div className="share">
      {!isRecorded && (
        <>
          <IconButton label={texts.share} onClick={() => void copy()} size={24} Icon={Link} />
          <IconButton label={texts.save} onClick={save} size={24} Icon={Save} />
        </>
      )}
      <IconButton
        label={texts.open}
        onClick={() => file.current?.click()}
        size={24}
        Icon={FolderOpen}
      />
      <FileInput
        ref={file}
        accept=".json,.jsonl"
        aria-label={texts.open}
        onFiles={([chosen]) => void open(chosen)}
      />
      {/* A portal, because the buttons may be inside a closed sheet. */}
      {createPortal(
        <p className="notice" role="status">
          {notice}
        </p>,
        document.body,
      )}
    </div>
  );
}

function show(shared: SharedRun | null, source: 'link' | 'file'): void {
  if (shared !== null) session.show(shared.run, shared.at, shared.end);
  session.setDamaged(shared === null ? source : null);
}

/** The buttons are mounted anew when the layout changes, which must not discard the user's later actions. */
let hasReadUrl = false;

/** Loads the run in the URL fragment, on the first mount and whenever a link is opened in this tab. */
function useRunInUrl(): void {
  useEffect(() => {
    if (!hasReadUrl) readUrl();
  }, []);
  // A link that is in the address bar already fires no `hashchange`.
  useListener(window, 'popstate', readUrl);
}

function readUrl(): void {
  hasReadUrl = true;
  if (location.hash.length > 1) show(runFromHash(location.hash), 'link');
}
