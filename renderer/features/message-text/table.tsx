/** A table in a message. A wide one scrolls sideways. */
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import './table.css';

/** `source` is what copying it yields. */
export function Table(props: {
  readonly source?: string | undefined;
  readonly children: ReactNode;
}) {
  return (
    <div
      className="table"
      role="group"
      aria-label={t.table.title}
      data-source={props.source}
      // A scroll area must be focusable to be scrolled by keyboard.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
    >
      <table>{props.children}</table>
    </div>
  );
}

/** Says what the table above leaves out. */
export function TableNote({ children }: { readonly children: string }) {
  return <p className="table-note">{children}</p>;
}
