/** The arrow at the start of a screen's header. It does what the back gesture does. */
import { ArrowLeft } from 'lucide-react';
import { IconButton } from '../icon-button.tsx';

export function BackButton(props: {
  readonly label: string;
  /** The number of unread messages on the screen that it leads to. */
  readonly unread?: number;
  readonly onClick: () => void;
}) {
  const { unread = 0 } = props;
  return (
    <IconButton
      className="back-button"
      Icon={ArrowLeft}
      label={props.label}
      title={undefined}
      data-unread={unread > 99 ? '99+' : unread || undefined}
      onClick={props.onClick}
    />
  );
}
