/** A checkbox that is bound to one of the app's boolean settings. */
import type { Settings } from '../../../shared/ipc/contract.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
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
  const { chooseSettings } = useActions();
  const settings = useChat(({ app }) => app.settings);
  const change = (isOn: boolean): void => chooseSettings({ ...settings, [name]: isOn });
  return <ToggleField {...labels} checked={settings[name]} onChange={change} />;
}
