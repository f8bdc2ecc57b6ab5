/** An icon-only button; its label is the accessible name and the tooltip. */
import type { LucideIcon } from 'lucide-react';

export function PlaygroundIconButton(props: {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly isDisabled?: boolean;
  /** As in `aria-keyshortcuts`. */
  readonly shortcut?: string;
  readonly onPress: () => void;
}) {
  const { label, icon: Icon, isDisabled = false, shortcut, onPress } = props;
  return (
    <button
      type="button"
      className="icon-button"
      title={label}
      aria-label={label}
      aria-keyshortcuts={shortcut}
      disabled={isDisabled}
      onClick={onPress}
    >
      <Icon />
    </button>
  );
}
