/** A titled group of controls in a dialog. */
import type { ReactNode } from 'react';

export function Section(props: { readonly title: string; readonly children: ReactNode }) {
  return (
    <fieldset className="settings-part">
      <legend className="section-title">{props.title}</legend>
      {props.children}
    </fieldset>
  );
}
