/** One option of a combobox's list. The focus stays in the input. */
import { type ReactNode, useEffect, useRef } from 'react';

export function ComboboxOption(props: {
  readonly id: string;
  readonly className: string;
  /** The active option, selected with the arrow keys. */
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}) {
  const { children, className, id, isChosen, onChoose } = props;
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isChosen) element.current?.scrollIntoView({ block: 'nearest' });
  }, [isChosen]);
  return (
    <div
      ref={element}
      id={id}
      className={className}
      role="option"
      aria-selected={isChosen}
      tabIndex={-1}
      onMouseDown={(event) => event.preventDefault()}
      onClick={onChoose}
    >
      {children}
    </div>
  );
}
