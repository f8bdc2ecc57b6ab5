/** What somebody writes as a peer. It stays when they do something else in between, until it is said. */
import { useState } from 'react';

export interface Draft {
  /** Null while nobody writes. */
  readonly text: string | null;
  readonly setText: (text: string) => void;
  readonly begin: () => void;
  readonly leave: () => void;
  /** It was said, or is not wanted any more. */
  readonly end: () => void;
}

/** `propose` says what somebody could write. */
export function useDraft(propose: () => string): Draft {
  const [isOpen, setIsOpen] = useState(false);
  const [text, setText] = useState<string | null>(null);
  return {
    text: isOpen ? text : null,
    setText,
    begin: () => {
      setText((begun) => begun ?? propose());
      setIsOpen(true);
    },
    leave: () => setIsOpen(false),
    end: () => {
      setIsOpen(false);
      setText(null);
    },
  };
}
