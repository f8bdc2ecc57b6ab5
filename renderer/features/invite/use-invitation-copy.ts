/** Copies an invitation as a message that tells people what to do with it. */
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { invitationWith, isNear } from '../../text/invite-link.ts';

/** `copied` says how that went with this link, and `done` what people are told if it went well. */
export function useInvitationCopy(link: string) {
  const { copyText } = useActions();
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  useEffect(() => setCopied('no'), [link]);
  const copy = async (): Promise<void> => {
    const isDone = await copyText({ text: invitationWith(link) });
    setCopied(isDone ? 'yes' : 'failed');
  };
  return { copied, copy, done: isNear(link) ? t.invite.copiedNear : t.invite.copied };
}
