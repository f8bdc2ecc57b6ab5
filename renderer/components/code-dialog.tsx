/** An address and a code to read out, for somebody who can't be sent a link. */
import { useCallback, useEffect, useState } from 'react';
import type { JoinCode } from '../../shared/model.ts';
import { t } from '../../shared/texts/texts.ts';
import { useActions } from '../store/store-context.tsx';
import { reachOf } from '../text/reach.ts';
import { Dialog } from './dialog.tsx';
import './code-dialog.css';

const SECOND_MS = 1_000;

export function CodeDialog({ onClose }: { readonly onClose: () => void }) {
  const { makeCode } = useActions();
  const [code, setCode] = useState<JoinCode | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const make = useCallback(async () => {
    const made = await makeCode();
    setCode(made.ok ? made.value : null);
    setProblem(made.ok ? null : made.error.message);
  }, [makeCode]);
  useEffect(() => void make(), [make]);
  return (
    <Dialog title={t.code.title} onClose={onClose}>
      {problem !== null && <p role="alert">{problem}</p>}
      {code === null && problem === null && <p role="status">{t.code.making}</p>}
      {code !== null && <ToRead code={code} onAnother={() => void make()} />}
    </Dialog>
  );
}

function ToRead({ code, onAnother }: { readonly code: JoinCode; readonly onAnother: () => void }) {
  const left = useTimeLeft(code.until);
  if (left <= 0) {
    return (
      <>
        <p role="status">{t.code.over}</p>
        <button type="button" className="button button-primary" onClick={onAnother}>
          {t.code.another}
        </button>
      </>
    );
  }
  // The first is the likeliest of those that this computer has.
  const [address = ''] = code.address.split(',');
  return (
    <>
      <p>{t.code.words}</p>
      <dl className="to-read">
        <dt>{t.code.address}</dt>
        <dd className="mono">{address}</dd>
        <dt>{t.code.code}</dt>
        <dd className="mono">{code.code}</dd>
      </dl>
      {reachOf([address]) === 'network' && (
        <p>
          <strong>{t.code.onlyNear}</strong>
        </p>
      )}
      <p>{t.code.left(minutesOf(left))}</p>
    </>
  );
}

/** Milliseconds until a time, once a second. */
function useTimeLeft(until: number): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS);
    return () => clearInterval(timer);
  }, []);
  return until - now;
}

/** “9:05”. */
function minutesOf(ms: number): string {
  const seconds = Math.ceil(ms / SECOND_MS);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
