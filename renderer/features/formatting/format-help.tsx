/** The line below the composer while the user types: formatting help. */
import { t } from '../../../shared/i18n/texts.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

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
