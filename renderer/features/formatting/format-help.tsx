/** The line below the composer while the user types: formatting help, or a warning that some members' apps cannot hide a spoiler. */
import { FEATURE, membersWithout } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { hasSpoiler } from '../../../shared/markup/spoilers.ts';
import { storedText } from '../../../shared/markup/typed-text.ts';
import { useChat } from '../../store/store-context.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

/** Empty unless the typed text has a spoiler and a member's app cannot hide it. */
export function useSpoilerWarning(typed: string): string {
  const older = useChat(({ status }) =>
    typed.includes('||') ? membersWithout(FEATURE.spoilers, status?.members ?? []).length : 0,
  );
  return older > 0 && hasSpoiler(storedText(typed)) ? t.formatting.uncovered(older) : '';
}

/** Hidden from screen readers: as part of the input's description, it would be read out at every focus. */
export function FormatHelp() {
  // A phone has no room to spare above its keyboard.
  if (useIsTouch()) return null;
  return (
    <p className="format-help" aria-hidden>
      {t.formatting.help}
    </p>
  );
}
