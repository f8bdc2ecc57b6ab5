/** The loading screen until the chat is ready: the same spinner as in index.html, plus the group's name once that is known. */
import type { ReactElement } from 'react';
import './screens.css';

export function PageLoading({ name }: { readonly name: string }): ReactElement {
  return (
    <main>
      <div className="page-loading spinner" role="progressbar" aria-label="Lockstep" />
      <p className="page-loading-name">
        <bdi>{name}</bdi>
      </p>
    </main>
  );
}
