/** Linking on the device that has the groups: the link or QR code, then the confirmation. */
import { useState } from 'react';
import { assertNever } from '../../../shared/util/assert.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type {
  InstallationId,
  DevicesView,
  PairingInitiatorView,
} from '../../../shared/ipc/devices.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions } from '../../store/store-context.tsx';
import { formatTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { QrCode } from '../../ui/qr-code.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { deviceName, LeftOutGroups, PairingNumber, usePhoneLinkLabel } from './device-parts.tsx';

interface OfferProps {
  readonly devices: DevicesView;
  readonly offer: PairingInitiatorView;
  readonly onRetire: (id: InstallationId) => void;
}

/** Closing the dialog keeps an unused link valid, but refuses a device that awaits confirmation. */
export function PairingDialog(props: OfferProps & { readonly onClose: () => void }) {
  const { endLinking } = useActions();
  const { kind, medium } = props.offer;
  const phoneLabel = usePhoneLinkLabel();
  const title = medium === 'computer' ? t.devices.linkComputer : phoneLabel;
  const close = (): void => {
    if (kind === 'asking' || kind === 'linked' || kind === 'failed') void endLinking();
    props.onClose();
  };
  return (
    <Dialog key={kind} title={kind === 'asking' ? t.devices.offer.question : title} onClose={close}>
      <Step {...props} />
    </Dialog>
  );
}

/**
 * Offers to retire offline devices of the same kind as the newly linked one: a browser whose storage was erased returns as a new
 * device.
 */
function Predecessors({
  list,
  onRetire,
}: Pick<DevicesView, 'list'> & Pick<OfferProps, 'onRetire'>) {
  const { endLinking } = useActions();
  const kind = list.at(-1)?.kind ?? 'computer';
  if (kind === 'computer') return null;
  const offline = list.slice(1, -1).filter((device) => device.kind === kind && !device.isOnline);
  return offline.map((device) => (
    <div key={device.id} className="dialog-note">
      <p>{t.devices.offer.replaces(deviceName(device))}</p>
      <Button onClick={() => void endLinking().then(() => onRetire(device.id))}>
        {t.devices.retire.label(deviceName(device))}
      </Button>
    </div>
  ));
}

function Step({ devices, offer, onRetire }: OfferProps) {
  const { confirmDevice, endLinking, createPairingLink } = useActions();
  const texts = t.devices.offer;
  const end = (label: string) => <Button onClick={() => void endLinking()}>{label}</Button>;
  switch (offer.kind) {
    case 'preparing':
      return <ProgressLine words={texts.preparing} />;
    case 'waiting':
      return (
        <>
          {offer.medium === 'computer' ? (
            <LinkToCopy link={offer.link} />
          ) : (
            <PhoneCode link={offer.link} medium={offer.medium} media={devices.media} />
          )}
          <p>{texts.terms(formatTime(offer.until))}</p>
          {devices.withheld.length > 0 && (
            <p className="dialog-note">{t.devices.withheld(devices.withheld.map(sanitizeLine))}</p>
          )}
          <LeftOutGroups groups={devices.leftOut} />
          <div className="dialog-actions">{end(t.common.cancel)}</div>
        </>
      );
    case 'asking': {
      // Not a primary button: the dialog opens by itself, so the button would catch an Enter that was meant to send a message.
      const { number } = offer;
      return (
        <>
          <p role="alert">{texts.compare(deviceName(offer))}</p>
          <PairingNumber number={number} />
          <div className="dialog-actions">
            {end(texts.no)}
            <RequestButton look="soft" request={() => confirmDevice({ number })}>
              {texts.yes}
            </RequestButton>
          </div>
        </>
      );
    }
    case 'sending':
      return <ProgressLine words={texts.sending(deviceName(offer))} />;
    case 'linked':
      return (
        <>
          <p role="status">{texts.linked(deviceName(offer))}</p>
          {offer.medium === 'site' && <p>{texts.allowNotifications}</p>}
          <LeftOutGroups groups={devices.leftOut} />
          <Predecessors list={devices.list} onRetire={onRetire} />
          <div className="dialog-actions">{end(texts.done)}</div>
        </>
      );
    case 'failed':
      return (
        <>
          <p role="alert">{offer.message}</p>
          <div className="dialog-actions">
            {end(t.common.cancel)}
            <Button look="primary" onClick={() => void createPairingLink({ medium: offer.medium })}>
              {texts.again}
            </Button>
          </div>
        </>
      );
    default:
      return assertNever(offer, 'step');
  }
}

function LinkToCopy({ link }: { readonly link: string }) {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState(false);
  const texts = t.devices.offer;
  return (
    <>
      <p>{texts.paste}</p>
      <input
        className="field-input mono"
        aria-label={texts.link}
        readOnly
        value={link}
        onFocus={({ target }) => target.select()}
      />
      <Button look="primary" onClick={() => void copyText({ text: link }).then(setCopied)}>
        {isCopied ? t.common.copied : texts.copy}
      </Button>
    </>
  );
}

function PhoneCode(props: {
  readonly link: string;
  readonly medium: 'wifi' | 'site';
  readonly media: DevicesView['media'];
}) {
  const { createPairingLink } = useActions();
  const texts = t.devices.offer;
  const choices = props.media.filter((medium) => medium !== 'computer');
  return (
    <>
      {choices.length > 1 && (
        <div className="device-links">
          {choices.map((medium) => (
            <ToggleField
              key={medium}
              radioGroup="medium"
              label={texts.media[medium]}
              checked={medium === props.medium}
              onChange={() => void createPairingLink({ medium })}
            />
          ))}
        </div>
      )}
      <div className="device-code">
        <QrCode text={props.link} label={texts.code} />
      </div>
      <p>{texts.scan[props.medium]}</p>
      <p className="field-hint">
        {props.medium === 'wifi' ? texts.trust : texts.trustSite(new URL(props.link).host)}
      </p>
    </>
  );
}
