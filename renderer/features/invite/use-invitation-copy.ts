/** Copies an invite link, together with instructions for the recipient. */
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { invitationWith, isLanOnlyLink } from '../../text/invite-link.ts';

/** `copied` is the outcome of copying this link; `done` is the text to show on success. */
export function useInvitationCopy(link: string) {
  const { copyText } = useActions();
  const download = useChat(({ app }) => app.download ?? null);
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  useEffect(() => setCopied('no'), [link]);
  const copy = async (): Promise<void> => {
    const isDone = await copyText({ text: invitationWith(link, download) });
    setCopied(isDone ? 'yes' : 'failed');
  };
  return { copied, copy, done: isLanOnlyLink(link) ? t.invite.copiedNear : t.invite.copied };
}
