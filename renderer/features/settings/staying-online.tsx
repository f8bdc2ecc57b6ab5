/** When the app stays online: one of four levels, each including the previous ones. Three settings store the choice. */
import { t } from '../../../shared/i18n/texts.ts';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

const STEPS = ['window', 'background', 'computer', 'always'] as const;

type Step = (typeof STEPS)[number];

export function useStayingOnline() {
  const { chooseSettings, hasTray } = useActions();
  const settings = useChat((state) => state.app.settings);
  // Without a system tray, closing the window quits the app.
  const lacksTray = useAsyncValue(hasTray) === false;
  const goesOnClosed = settings.alwaysOn === true || (settings.keepRunning && !lacksTray);
  const step = stepOf(settings, goesOnClosed);
  const endsClosed = lacksTray || (step === 'computer' && !goesOnClosed);
  return {
    step,
    /** Explains the third level, or warns that closing the window still quits the app. */
    computerHint: endsClosed ? t.online.endsClosed : t.online.steps.computer.hint,
    /** The app keeps running when its window is closed. */
    goesOnClosed,
    lacksTray,
    choose: (next: Step) => chooseSettings(withStep(settings, next)),
    startByHand: () => chooseSettings({ ...settings, startAtLogin: false }),
  };
}

function stepOf({ alwaysOn, startAtLogin }: Settings, goesOnClosed: boolean): Step {
  if (alwaysOn === true) return 'always';
  if (startAtLogin) return 'computer';
  return goesOnClosed ? 'background' : 'window';
}

function withStep(settings: Settings, step: Step): Settings {
  if (step === 'always') return { ...settings, alwaysOn: true };
  return {
    ...settings,
    keepRunning: step !== 'window',
    startAtLogin: step === 'computer',
    // Preserve null, which means that the always-on explanation has not been shown yet.
    alwaysOn: settings.alwaysOn === null ? null : false,
  };
}

/** All levels, for the settings dialog. */
export function StayingOnline() {
  const { choose, computerHint, lacksTray, step: chosen } = useStayingOnline();
  const { noTray, steps, title } = t.online;
  const hintOf = (step: Step): string => {
    if (step === 'background' && lacksTray) return noTray;
    return step === 'computer' ? computerHint : steps[step].hint;
  };
  return (
    <fieldset className="settings-part">
      <legend className="section-title">{title}</legend>
      {STEPS.map((step) => (
        <ToggleField
          key={step}
          oneOf="online"
          label={steps[step].name}
          hint={hintOf(step)}
          checked={chosen === step}
          disabled={step === 'background' && lacksTray}
          onChange={() => choose(step)}
        />
      ))}
    </fieldset>
  );
}

/**
 * A one-click toggle for the third level, shown while the user waits for other members. Not needed in an always-on app.
 */
export function StartAtLoginToggle(props: { readonly label: string; readonly hint?: string }) {
  const { choose, computerHint, startByHand, step } = useStayingOnline();
  const { runsInBackground } = useCapabilities();
  if (step === 'always' || !runsInBackground) return null;
  return (
    <ToggleField
      label={props.label}
      hint={props.hint ?? computerHint}
      checked={step === 'computer'}
      onChange={(checked) => (checked ? choose('computer') : startByHand())}
    />
  );
}
