/**
 * How long this app is online. People choose one of four steps, and each step includes those before it. Three settings
 * store the choice.
 */
import type { Settings } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Option } from '../../ui/toggle.tsx';
import { useTray } from '../../hooks/use-tray.ts';

const STEPS = ['window', 'background', 'computer', 'always'] as const;

type Step = (typeof STEPS)[number];

export function useStayingOnline() {
  const { chooseSettings } = useActions();
  const settings = useChat((state) => state.app.settings);
  const lacksTray = useTray() === false;
  const goesOnClosed = settings.alwaysOn === true || (settings.keepRunning && !lacksTray);
  const step = stepOf(settings, goesOnClosed);
  const endsClosed = lacksTray || (step === 'computer' && !goesOnClosed);
  return {
    step,
    /** Explains the third step, or warns that closing the window ends the app all the same. */
    computerHint: endsClosed ? t.online.endsClosed : t.online.steps.computer.hint,
    /** The app goes on when its window is closed. */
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
    // Null stays: the app has yet to explain what a computer that is always on is good for.
    alwaysOn: settings.alwaysOn === null ? null : false,
  };
}

/** All steps, for the settings. */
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
        <Option
          key={step}
          oneOf="online"
          words={steps[step].name}
          hint={hintOf(step)}
          checked={chosen === step}
          disabled={step === 'background' && lacksTray}
          onChange={() => choose(step)}
        />
      ))}
    </fieldset>
  );
}

/** The third step as one click, where somebody waits for others. An app that is always on needs none. */
export function WithComputerOption(props: { readonly words: string; readonly hint?: string }) {
  const { choose, computerHint, startByHand, step } = useStayingOnline();
  if (step === 'always') return null;
  return (
    <Option
      words={props.words}
      hint={props.hint ?? computerHint}
      checked={step === 'computer'}
      onChange={(checked) => (checked ? choose('computer') : startByHand())}
    />
  );
}
