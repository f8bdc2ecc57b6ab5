/** Leads from “The seat is yours now” to its list. */
import { useLayoutEffect } from 'react';
import type { SeatNotice } from '../../../shared/record/list.ts';
import { isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { Button } from '../../ui/button.tsx';
import { useExcerptedMessage } from '../message-text/quote.tsx';

/** It dismisses the banner with the same news. The banner is for a line that is far out of view, and for an older leader, which writes none. */
export function SeatNoticeLink({ notice }: { readonly notice: SeatNotice }) {
  const { dismissListNotice, goToMessage } = useActions();
  const hasBanner = useChat(
    ({ listNotice, status }) =>
      listNotice?.event.kind === 'seated' &&
      listNotice.message === notice.message &&
      isSelfPerson(status, notice.who),
  );
  useLayoutEffect(() => {
    if (hasBanner) dismissListNotice();
  }, [dismissListNotice, hasBanner]);
  const content = useExcerptedMessage(notice.message)?.content;
  if (content?.kind !== 'text') return null;
  return (
    <Button look="link" className="seat-notice-list" onClick={() => goToMessage(notice.message)}>
      <PreviewLine className="truncate" text={content.text} />
    </Button>
  );
}
