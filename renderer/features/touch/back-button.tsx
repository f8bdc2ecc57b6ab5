/** The arrow at the start of a screen's header. It does what the back gesture does. */
import { ArrowLeft } from 'lucide-react';

export function BackButton(props: { readonly label: string; readonly onClick: () => void }) {
  return (
    <button
      type="button"
      className="icon-button back-button"
      aria-label={props.label}
      onClick={props.onClick}
    >
      <ArrowLeft size={18} aria-hidden />
    </button>
  );
}
