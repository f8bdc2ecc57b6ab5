/**
 * Lockstep's own links in the composer. One that leads the user back to a group is opened, and leaves the draft. An invitation to another
 * group and a device link may be meant for the readers, so they are only offered.
 */
import { Link } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { hasLink, parseJoinText } from '../../../shared/invites/join-text.ts';
import type { InviteLinkInfo } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useActions } from '../../store/store-context.tsx';
import { ComposerHint } from './composer-hint.tsx';

export function PastedLink(props: {
  readonly text: string;
  readonly change: (text: string) => void;
}) {
  const { change, text } = props;
  // Not `paste` events: a drop has none, nor has a phone keyboard's clipboard.
  const lastInput = useRef({ before: '', after: '' });
  useListener(document, 'beforeinput', () => (lastInput.current.before = text));
  useListener(document, 'input', ({ target }) => {
    lastInput.current.after = target instanceof HTMLTextAreaElement ? target.value : '';
  });
  const found = parseJoinText(text);
  if (!('link' in found) || !found.link.ok) return null;
  const { groupName, link } = found.link.value;
  const isJustPasted = (): boolean =>
    lastInput.current.after === text && !hasLink(lastInput.current.before);
  return (
    <LinkOffer
      key={link}
      url={link}
      group={found.kind === 'invite' ? sanitizeLine(groupName) : null}
      isJustPasted={isJustPasted}
      // The words that were pasted with the link go with it.
      takeOut={() => change(isJustPasted() ? lastInput.current.before : text.replace(link, ''))}
    />
  );
}

function LinkOffer(props: {
  readonly url: string;
  /** The name of the invitation's group; null for a link that adds a device. */
  readonly group: string | null;
  readonly isJustPasted: () => boolean;
  readonly takeOut: () => void;
}) {
  const { group, isJustPasted, takeOut, url } = props;
  const { openLink, readInvite } = useActions();
  const [isOffered, setOffered] = useState(group === null);
  const open = (): void => {
    takeOut();
    void openLink({ url });
  };
  const onRead = useEffectEvent(({ existingGroup, leadsBack }: InviteLinkInfo) => {
    if (leadsBack === true && isJustPasted()) open();
    else setOffered(leadsBack === true || existingGroup === null);
  });
  useEffect(() => {
    let isCurrent = true;
    void readInvite({ link: url }).then((read) => {
      if (isCurrent && read.ok) onRead(read.value);
    });
    return () => {
      isCurrent = false;
    };
  }, [readInvite, url]);
  if (!isOffered) return null;
  const texts = t.composer.pasted;
  return (
    <ComposerHint
      Icon={Link}
      action={{ label: texts.open, run: open }}
      onClose={() => setOffered(false)}
    >
      {group === null ? texts.device : texts.invitation(group)}
    </ComposerHint>
  );
}
