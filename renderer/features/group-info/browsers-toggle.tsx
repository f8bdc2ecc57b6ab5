/** The admins' switch for whether members may take part from a browser. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { isAdmin } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

export function BrowsersToggle() {
  const { allowBrowsers } = useActions();
  const mayChoose = useChat(({ status }) => isAdmin(status));
  const isAllowed = useChat(({ status }) => status?.browsersForbidden !== true);
  /** The choice that is not final yet. The switch itself shows only the final setting. */
  const [pendingChoice, setPendingChoice] = useState<boolean | null>(null);
  const { problem, run } = useCommand();
  if (pendingChoice === isAllowed) setPendingChoice(null);
  if (!mayChoose) return null;

  const choose = (wanted: boolean) =>
    run(
      () => allowBrowsers({ isAllowed: wanted }),
      () => setPendingChoice(wanted),
    );

  return (
    <>
      <ToggleField
        label={t.browser.allow}
        hint={pendingChoice === null ? t.browser.allowHint : t.browser.allowPending}
        checked={isAllowed}
        onChange={(wanted) => void choose(wanted)}
      />
      <FieldError message={problem} />
    </>
  );
}
