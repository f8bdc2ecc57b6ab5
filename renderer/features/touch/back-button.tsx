/** The arrow at the start of a screen's header. It does what the back gesture does. */
import { ArrowLeft } from 'lucide-react';
import { IconButton } from '../../ui/icon-button.tsx';

export function BackButton(props: { readonly label: string; readonly onClick: () => void }) {
  return (
    <IconButton
      className="back-button"
      Icon={ArrowLeft}
      label={props.label}
      title={undefined}
      onClick={props.onClick}
    />
  );
}
