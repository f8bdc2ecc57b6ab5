/** A spinner with a status text. */
import { LoaderCircle } from 'lucide-react';
import './progress-line.css';

export function ProgressLine({ words }: { readonly words: string }) {
  return (
    <p className="progress-line" role="status">
      <LoaderCircle className="spinner" size={16} aria-hidden />
      {words}
    </p>
  );
}
