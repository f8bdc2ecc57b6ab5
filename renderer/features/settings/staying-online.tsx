/** When the app stays online: one of four levels, each including the previous ones. Three settings store the choice. */
import { t } from '../../../shared/i18n/texts.ts';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Section } from '../../ui/section.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

const LEVELS = ['window', 'background', 'computer', 'always'] as const;

type Level = (typeof LEVELS)[number];

/** How long the app stays online, derived from the settings, and the ways to change it. */
export function useStayingOnline() {
  const { chooseSettings, hasTray } = useActions();
  const settings = useChat((state) => state.app.settings);
  // Without a system tray, closing the window quits the app.
  const lacksTray = useAsyncValue(hasTray) === false;
  const runsWhenClosed = settings.alwaysOn === true || (settings.keepRunning && !lacksTray);
  const level = levelOf(settings, runsWhenClosed);
  const quitsWhenClosed = lacksTray || (level === 'computer' && !runsWhenClosed);
  return {
    level,
    /** Explains the `computer` level (start at login), or warns that closing the window still quits the app. */
    computerHint: quitsWhenClosed ? t.online.endsClosed : t.online.steps.computer.hint,
    /** The app keeps running when its window is closed. */
    runsWhenClosed,
    lacksTray,
    choose: (next: Level) => chooseSettings(withLevel(settings, next)),
    disableStartAtLogin: () => chooseSettings({ ...settings, startAtLogin: false }),
  };
}

function levelOf({ alwaysOn, startAtLogin }: Settings, runsWhenClosed: boolean): Level {
  if (alwaysOn === true) return 'always';
  if (startAtLogin) return 'computer';
  return runsWhenClosed ? 'background' : 'window';
}

function withLevel(settings: Settings, level: Level): Settings {
  if (level === 'always') return { ...settings, alwaysOn: true };
  return {
    ...settings,
    keepRunning: level !== 'window',
    startAtLogin: level === 'computer',
    // Preserve null, which means that the always-on explanation has not been shown yet.
    alwaysOn: settings.alwaysOn === null ? null : false,
  };
}

/** All levels, for the settings dialog. */
export function StayingOnline() {
  const { choose, computerHint, lacksTray, level: chosen } = useStayingOnline();
  const { noTray, steps, title } = t.online;
  const hintOf = (level: Level): string => {
    if (level === 'background' && lacksTray) return noTray;
    return level === 'computer' ? computerHint : steps[level].hint;
  };
  return (
    <Section title={title}>
      {LEVELS.map((level) => (
        <ToggleField
          key={level}
          radioGroup="online"
          label={steps[level].name}
          hint={hintOf(level)}
          checked={chosen === level}
          disabled={level === 'background' && lacksTray}
          onChange={() => choose(level)}
        />
      ))}
    </Section>
  );
}

/**
 * A one-click toggle for the `computer` level, shown while the user waits for other members. Not needed in an always-on app.
 */
export function StartAtLoginToggle(props: { readonly label: string; readonly hint?: string }) {
  const { choose, computerHint, disableStartAtLogin, level } = useStayingOnline();
  const { runsInBackground } = useCapabilities();
  if (level === 'always' || !runsInBackground) return null;
  return (
    <ToggleField
      label={props.label}
      hint={props.hint ?? computerHint}
      checked={level === 'computer'}
      onChange={(checked) => (checked ? choose('computer') : disableStartAtLogin())}
    />
  );
}
