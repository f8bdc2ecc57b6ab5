/** One line of a `dl.facts` in the status panel. */
import type { ReactNode } from 'react';

export function StatusRow(props: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className="fact">
      <dt>{props.name}</dt>
      <dd>{props.children}</dd>
    </div>
  );
}
