/** A spinner beside the words that say what is under way. */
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
