/** One line of what a field offers for what somebody types. The focus stays in that field. */
import { useEffect, useRef } from 'react';
import type { ReactNode } from 'react';

export function OfferedLine(props: {
  readonly id: string;
  readonly className: string;
  /** The arrows have come to it. */
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}) {
  const { children, className, id, isChosen, onChoose } = props;
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isChosen) line.current?.scrollIntoView({ block: 'nearest' });
  }, [isChosen]);
  return (
    <div
      ref={line}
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
