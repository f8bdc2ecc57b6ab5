/** Pairing on the new device: paste the link, confirm that it is the user's own, compare the number, and share groups. */
import { type FormEvent, useEffect, useState } from 'react';
import { assertNever } from '../../../shared/util/assert.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PairingResponderView } from '../../../shared/ipc/devices.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { PairingNumber } from './device-parts.tsx';

export function LinkDialog({ onClose }: { readonly onClose: () => void }) {
  const { endLinking } = useActions();
  const request = useChat(({ app }) => app.devices?.responder ?? null);
  if (request === null) return <PasteLink onClose={onClose} />;
  const { question, shareTitle, waitingTitle } = t.devices.request;
  const titles = { question, sharing: shareTitle, waiting: waitingTitle, failed: waitingTitle };
  const end = (): void => void endLinking();
  return (
    <Dialog key={request.kind} title={titles[request.kind]} onClose={end}>
      <Step request={request} onEnd={end} />
    </Dialog>
  );
}

function PasteLink({ onClose }: { readonly onClose: () => void }) {
  const { beginLinking, openDialog } = useActions();
  const [link, setLink] = useState('');
  const { clear, problem, run } = useCommand();
  const [field, setField] = useState<HTMLInputElement | null>(null);
  // Runs after the dialog has focused its button.
  useEffect(() => field?.focus(), [field]);
  const texts = t.devices.request;
  function submit(event: FormEvent): void {
    event.preventDefault();
    void run(() => beginLinking({ link }), onClose);
  }
  return (
    <Dialog title={texts.door} onClose={onClose}>
      <p>{texts.where}</p>
      <form className="dialog-form" onSubmit={submit}>
        <Field
          label={texts.link}
          value={link}
          error={problem}
          inputRef={setField}
          onChange={(typed) => {
            setLink(typed);
            clear();
          }}
        />
        <div className="dialog-actions">
          <Button onClick={() => openDialog({ kind: 'restore' })}>{t.recovery.restore.door}</Button>
          <Button type="submit" look="primary" disabled={link.trim() === ''}>
            {texts.next}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

interface StepProps {
  readonly request: PairingResponderView;
  readonly onEnd: () => void;
}

function Step({ onEnd, request }: StepProps) {
  const texts = t.devices.request;
  const end = (label: string) => (
    <div className="dialog-actions">
      <Button onClick={onEnd}>{label}</Button>
    </div>
  );
  switch (request.kind) {
    case 'question':
      return <OwnLinkConfirmation usesInternet={request.usesInternet} onEnd={onEnd} />;
    case 'waiting':
      return (
        <>
          <ProgressLine words={request.number === null ? texts.connecting : texts.confirm} />
          {request.number !== null && <PairingNumber number={request.number} />}
          {request.seemsUnreachable && (
            <p className="dialog-note" role="alert">
              {texts.silent}
            </p>
          )}
          {end(t.common.cancel)}
        </>
      );
    case 'sharing':
      return <Sharing onEnd={onEnd} />;
    case 'failed':
      return (
        <>
          <p role="alert">{request.message}</p>
          {end(t.common.close)}
        </>
      );
    default:
      return assertNever(request, 'step');
  }
}

/** Asks whether the link is from the user's own device. Neither button is the default, so that a stray Enter links nothing. */
function OwnLinkConfirmation(props: {
  readonly usesInternet: boolean;
  readonly onEnd: () => void;
}) {
  const { acceptLinking } = useActions();
  const proposed = useChat(({ app }) => app.devices?.list[0]?.name ?? '');
  const [name, setName] = useState(proposed);
  const texts = t.devices.request;
  return (
    <>
      <p className="dialog-note">{texts.warning}</p>
      <Field label={t.devices.name} hint={t.devices.nameHint} value={name} onChange={setName} />
      {props.usesInternet && <p className="field-hint">{texts.internet}</p>}
      <div className="dialog-actions">
        <Button onClick={props.onEnd}>{texts.no}</Button>
        <RequestButton request={() => acceptLinking({ name })}>{texts.yes}</RequestButton>
      </div>
    </>
  );
}

function Sharing({ onEnd }: { readonly onEnd: () => void }) {
  const { shareGroups } = useActions();
  const withheld = useChat(({ app }) => app.devices?.withheld);
  const texts = t.devices.request;
  return (
    <>
      <p>{texts.share((withheld ?? []).map(sanitizeLine))}</p>
      <p className="field-hint">{texts.shareHint}</p>
      <div className="dialog-actions">
        <Button onClick={onEnd}>{texts.shareNo}</Button>
        <RequestButton request={() => shareGroups()}>{texts.shareYes}</RequestButton>
      </div>
    </>
  );
}
