/** A checkbox that is bound to one of the app's boolean settings. */
import type { Settings } from '../../../shared/ipc/contract.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { ToggleField } from '../../ui/toggle.tsx';

type BooleanSetting = {
  [Name in keyof Settings]-?: Settings[Name] extends boolean ? Name : never;
}[keyof Settings];

export function SettingToggle(props: {
  readonly name: BooleanSetting;
  readonly label: string;
  readonly hint?: string;
}) {
  const { name, ...labels } = props;
  const [settings, choose] = useSettings();
  const change = (isOn: boolean): void => choose({ [name]: isOn });
  return <ToggleField {...labels} checked={settings[name]} onChange={change} />;
}
