/** The admins' switch for whether members may take part from a browser. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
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
  const [problem, setProblem] = useState<string | null>(null);
  if (pendingChoice === isAllowed) setPendingChoice(null);
  if (!mayChoose) return null;

  async function choose(wanted: boolean): Promise<void> {
    const outcome = await allowBrowsers({ isAllowed: wanted });
    setPendingChoice(outcome.ok ? wanted : null);
    setProblem(outcome.ok ? null : outcome.error.message);
  }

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
