/** *My devices*: the user's devices, with the ways to link and retire one, and the recovery file. */
import { Globe, Laptop, type LucideIcon, ShieldQuestion, Smartphone } from 'lucide-react';
import { type FormEvent, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type {
  InstallationId,
  DeviceKind,
  DevicesView,
  DeviceView,
} from '../../../shared/ipc/devices.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { RecoverySection } from '../recovery/recovery-section.tsx';
import { deviceFacts, deviceName, LeftOutGroups, usePhoneLinkLabel } from './device-parts.tsx';
import { PairingDialog } from './pairing-dialog.tsx';
import { RetireSelfDialog, RetireDialog } from './retire-dialog.tsx';

const ICONS: Readonly<Record<DeviceKind, LucideIcon>> = {
  computer: Laptop,
  phone: Smartphone,
  browser: Globe,
};

export function DevicesDialog({ onClose }: { readonly onClose: () => void }) {
  const devices = useChat(({ app }) => app.devices);
  const [retiring, setRetiring] = useState<InstallationId | null>(null);
  if (devices === undefined) return null;
  const { leftOut, list, initiator } = devices;
  if (initiator !== null)
    return (
      <PairingDialog devices={devices} offer={initiator} onRetire={setRetiring} onClose={onClose} />
    );
  const back = (): void => setRetiring(null);
  const device = list.find(({ id }) => id === retiring);
  if (device?.isSelf === true) return <RetireSelfDialog onClose={back} />;
  if (device !== undefined) return <RetireDialog device={device} all={list} onClose={back} />;
  return (
    <Dialog title={t.devices.title} onClose={onClose}>
      <ul className="device-list" aria-label={t.devices.title}>
        {list.map((listed) => (
          <DeviceRow key={listed.id} device={listed} onRetire={() => setRetiring(listed.id)} />
        ))}
      </ul>
      <LeftOutGroups groups={leftOut} />
      <DeviceActions devices={devices} onRetire={setRetiring} />
      <RecoverySection />
    </Dialog>
  );
}

/** The actions below the device list, or the progress while this device retires itself. */
function DeviceActions(props: {
  readonly devices: DevicesView;
  readonly onRetire: (id: InstallationId) => void;
}) {
  const { retireSelf, shareGroups } = useActions();
  const { retiringFrom, list, withheld } = props.devices;
  const [self, ...others] = list;
  if (retiringFrom !== null) {
    return (
      <div className="dialog-note" role="status">
        <p>{t.devices.move.waiting(retiringFrom.map(sanitizeLine))}</p>
        <RequestButton request={() => retireSelf({ isOn: false })}>
          {t.devices.move.stop}
        </RequestButton>
      </div>
    );
  }
  return (
    <>
      {withheld.length > 0 && (
        <div className="dialog-note">
          <p>{t.devices.withheld(withheld.map(sanitizeLine))}</p>
          <RequestButton request={() => shareGroups()}>{t.devices.request.shareYes}</RequestButton>
        </div>
      )}
      <LinkButtons media={props.devices.media} />
      {self !== undefined &&
        others.some(({ kind }) => kind === 'computer' || props.devices.media.includes('site')) && (
          <Button look="quiet" onClick={() => props.onRetire(self.id)}>
            {t.devices.move.button}
          </Button>
        )}
    </>
  );
}

function LinkButtons({ media }: Pick<DevicesView, 'media'>) {
  const { createPairingLink } = useActions();
  const phoneLabel = usePhoneLinkLabel();
  const hasGroups = useChat(({ app }) => app.groups.some(({ phase }) => phase === 'open'));
  const isOwing = useChat(({ app }) => app.owed !== undefined);
  // A device that has just moved lists no group, but may still be handing over its vote. This dialog covers the line that says so.
  if (!hasGroups && isOwing)
    return (
      <p className="still-sending-hint" role="status">
        {t.mailbox.stillSending}
      </p>
    );
  if (media.length === 0) {
    return <p>{hasGroups ? t.devices.needsComputer : t.devices.needsGroup}</p>;
  }
  const forPhone = media.find((medium) => medium !== 'computer');
  return (
    <div className="device-links">
      {forPhone !== undefined && (
        <Button onClick={() => void createPairingLink({ medium: forPhone })}>
          <Smartphone size={18} aria-hidden />
          {phoneLabel}
        </Button>
      )}
      <Button onClick={() => void createPairingLink({ medium: 'computer' })}>
        <Laptop size={18} aria-hidden />
        {t.devices.linkComputer}
      </Button>
    </div>
  );
}

function DeviceRow(props: { readonly device: DeviceView; readonly onRetire: () => void }) {
  const { device } = props;
  const [isRenaming, setRenaming] = useState(false);
  const Icon = device.kind === null ? ShieldQuestion : ICONS[device.kind];
  const name = deviceName(device);
  if (isRenaming) return <RenameRow name={name} onDone={() => setRenaming(false)} />;
  return (
    <li>
      <Icon size={24} aria-hidden />
      <div className="device-words">
        <p>
          <bdi>{name}</bdi> {device.isSelf && <span className="device-self">{t.devices.self}</span>}
        </p>
        <p className="field-hint">{deviceFacts(device)}</p>
      </div>
      <Button
        look="quiet"
        aria-label={device.isSelf ? undefined : t.devices.retire.label(name)}
        onClick={device.isSelf ? () => setRenaming(true) : props.onRetire}
      >
        {device.isSelf ? t.devices.rename : t.devices.retire.button}
      </Button>
    </li>
  );
}

function RenameRow(props: { readonly name: string; readonly onDone: () => void }) {
  const { renameDevice } = useActions();
  const [name, setName] = useState(props.name);
  const [field, setField] = useState<HTMLInputElement | null>(null);
  useEffect(() => field?.select(), [field]);
  const save = (event: FormEvent): void => {
    event.preventDefault();
    void renameDevice({ name }).then(props.onDone);
  };
  return (
    <li>
      <form className="device-rename" onSubmit={save}>
        <Field label={t.devices.name} value={name} inputRef={setField} onChange={setName} />
        <Button type="submit">{t.common.save}</Button>
      </form>
    </li>
  );
}
