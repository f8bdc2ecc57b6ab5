/** Says that a file is being read or written. */
import { LoaderCircle } from 'lucide-react';

export function FileProgress({ words }: { readonly words: string }) {
  return (
    <p className="archive-working" role="status">
      <LoaderCircle className="spinner" size={16} aria-hidden />
      {words}
    </p>
  );
}
