/** Small parts that the device dialogs share. */
import { t } from '../../../shared/i18n/texts.ts';
import type { DeviceView, LeftOutGroup } from '../../../shared/ipc/devices.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { formatSince } from '../../text/dates.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import './devices.css';

export function deviceName({ name }: Pick<DeviceView, 'name'>): string {
  return sanitizeLine(name) || t.devices.unnamed;
}

/** One line below a device's name. An unknown device is identified by its groups. */
export function deviceFacts(device: DeviceView): string {
  const { awaited, groups, isOnline, isSelf, kind, linkedAt } = device;
  const texts = t.devices;
  const where =
    kind === null
      ? texts.onlyIn(groups.map(({ name }) => sanitizeLine(name)))
      : texts.inGroups(groups.length);
  const facts = [
    kind !== null && texts.kinds[kind],
    !isSelf && isOnline && t.status.online,
    !isSelf && linkedAt !== null && texts.linkedOn(formatSince(linkedAt, Date.now())),
    groups.length > 0 && where,
    awaited > 0 && texts.awaited(awaited),
  ];
  return facts.filter((fact) => fact !== false).join(' · ');
}

export function LeftOutGroups({ groups }: { readonly groups: readonly LeftOutGroup[] }) {
  if (groups.length === 0) return null;
  const { leftOut } = t.devices;
  return (
    <ul className="dialog-note device-notes">
      {groups.map((group, index) => {
        const name = sanitizeLine(group.name);
        return <li key={`${index} ${name}`}>{leftOut[group.why](name)}</li>;
      })}
    </ul>
  );
}

/** The pairing number that both devices show, in two halves. */
export function PairingNumber({ number }: { readonly number: string }) {
  return (
    <output className="device-number">
      {number.slice(0, 3)} {number.slice(3)}
    </output>
  );
}

export function usePhoneLinkLabel(): string {
  return useIsTouch() ? t.devices.linkPhone : t.devices.addPhone;
}
