/** The confirmations before another device, or this one, is retired. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { InstallationId, DeviceView } from '../../../shared/ipc/devices.ts';
import { useActions } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { deviceFacts, deviceName } from './device-parts.tsx';

/** Also offers to retire devices that a thief may have added: those linked by `device`, and all unconfirmed ones. */
export function RetireDialog(props: {
  readonly device: DeviceView;
  readonly all: readonly DeviceView[];
  readonly onClose: () => void;
}) {
  const { all, device, onClose } = props;
  const { retireDevices } = useActions();
  const [ticks, setTicks] = useState<Readonly<Record<InstallationId, boolean>>>({});
  const texts = t.devices.retire;
  const suspects = all.filter(
    ({ id, isSelf, isVouched }) =>
      device.descendants.includes(id) || !(isVouched || isSelf || id === device.id),
  );
  const isTicked = ({ id, isVouched }: DeviceView): boolean => ticks[id] ?? !isVouched;
  const ids = [device, ...suspects.filter(isTicked)].map(({ id }) => id);

  return (
    <ConfirmDialog
      title={texts.title(deviceName(device))}
      label={texts.confirm}
      cancelLabel={texts.keep}
      isDestructive
      onConfirm={() => retireDevices({ ids })}
      onClose={onClose}
    >
      <p>
        {texts.body} {device.openInvites > 0 && texts.invites(device.openInvites)}
      </p>
      {suspects.length > 0 && <p>{texts.suspects}</p>}
      {suspects.map((suspect) => (
        <ToggleField
          key={suspect.id}
          label={deviceName(suspect)}
          hint={deviceFacts(suspect)}
          checked={isTicked(suspect)}
          onChange={(isOn) => setTicks({ ...ticks, [suspect.id]: isOn })}
        />
      ))}
    </ConfirmDialog>
  );
}

export function RetireSelfDialog({ onClose }: { readonly onClose: () => void }) {
  const { retireSelf } = useActions();
  const texts = t.devices.move;
  return (
    <ConfirmDialog
      title={texts.title}
      label={texts.confirm}
      cancelLabel={t.devices.retire.keep}
      isDestructive
      onConfirm={() => retireSelf({ isOn: true })}
      onClose={onClose}
    >
      <p>{texts.body}</p>
    </ConfirmDialog>
  );
}
