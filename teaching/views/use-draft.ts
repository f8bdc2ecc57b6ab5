/** The draft of a message that the user writes as a peer. It survives other interactions until it is sent. */
import { useState } from 'react';

export interface PeerDraft {
  /** Null while there is no draft. */
  readonly text: string | null;
  readonly setText: (text: string) => void;
  readonly begin: () => void;
  readonly leave: () => void;
  /** Clears the draft after sending or cancelling. */
  readonly end: () => void;
}

export function usePeerDraft(suggestText: () => string): PeerDraft {
  const [isOpen, setIsOpen] = useState(false);
  const [text, setText] = useState<string | null>(null);
  return {
    text: isOpen ? text : null,
    setText,
    begin: () => {
      setText((begun) => begun ?? suggestText());
      setIsOpen(true);
    },
    leave: () => setIsOpen(false),
    end: () => {
      setIsOpen(false);
      setText(null);
    },
  };
}
