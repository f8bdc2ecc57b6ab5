/** The form for sending a message as a peer. It is prefilled with a suggestion, so Enter is enough. */
import { useLayoutEffect, useRef } from 'react';
import { Button } from '../../renderer/ui/button.tsx';
import { texts } from '../i18n/index.ts';
import type { PeerDraft } from './use-draft.ts';

export function PeerMessageForm(props: {
  readonly name: string;
  readonly draft: PeerDraft;
  /** False while the peer is down or frozen; the draft is kept. */
  readonly canSend: boolean;
  readonly onSay: (text: string) => void;
}) {
  const { canSend, draft, name, onSay } = props;
  const input = useRef<HTMLInputElement>(null);
  // Select the text on mount only. The page re-renders on each event, and selecting again would make the next key overwrite the draft.
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);
  const text = draft.text ?? '';
  return (
    <form
      className="say-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (!canSend || text.trim() === '') return;
        onSay(text.trim());
        draft.end();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Escape') draft.end();
      }}
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) draft.leave();
      }}
    >
      <input
        className="field-input"
        aria-label={texts.say(name)}
        ref={input}
        maxLength={200}
        value={text}
        onChange={(event) => draft.setText(event.target.value)}
      />
      <Button
        type="submit"
        look="primary"
        disabled={!canSend}
        // Safari does not focus a button on press, so the form would lose the focus and close before the click.
        onMouseDown={(event) => event.preventDefault()}
      >
        {texts.send}
      </Button>
    </form>
  );
}
