/** Tells an admin who has missed that the group works from anywhere, and copies the link that brings them back. */
import { Link } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { deviceOwnerLabel, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';

const LINK_LIFETIME_MS = 28 * DAY_MS;

/** Empty until a link would have the relays. */
function uninformedIn({ app, status }: ChatState): readonly PeerKey[] {
  const isReady =
    app.capabilities.listens && isAdmin(status) && status?.reach?.lacksMailbox !== true;
  return (isReady ? status?.reach?.uninformed : undefined) ?? NOBODY;
}

const NOBODY: readonly PeerKey[] = [];

export function UninformedNotice() {
  const { dismissUninformed } = useActions();
  const group = useChat(({ app }) => selectedGroup(app));
  const isNews = useChat((state) =>
    uninformedIn(state).some((key) => group?.knownUninformed?.includes(key) !== true),
  );
  if (!isNews) return null;
  return (
    <NoticeBanner kind="uninformed" Icon={Link} className="notice-news" role="status">
      <WhoAndLink key={group?.ref} />
      <DismissButton onClick={() => void dismissUninformed()} />
    </NoticeBanner>
  );
}

export function Uninformed() {
  return (
    useChat((state) => uninformedIn(state).length > 0) && (
      <div className="reach-line">
        <WhoAndLink />
      </div>
    )
  );
}

function WhoAndLink() {
  const { copyText, makeInvite } = useActions();
  const status = useChat((state) => state.status);
  const devices = useChat(uninformedIn);
  const { isBusy, problem, run } = useCommand();
  const [isCopied, setCopied] = useState(false);
  if (status === null) return null;
  const texts = t.reach.uninformed;
  const names = [...new Set(devices.map((key) => deviceOwnerLabel(status, key)))];

  /** A member uses none of the invite's places, so one is enough for all of them. */
  async function copy(): ReturnType<typeof makeInvite> {
    const made = await makeInvite({ uses: 1, until: Date.now() + LINK_LIFETIME_MS });
    if (made.ok)
      setCopied(
        await copyText({ text: `${texts.toSend(status?.groupName ?? '')}\n${made.value.link}` }),
      );
    return made;
  }

  return (
    <>
      <p>
        {texts.who(names)} {problem ?? (isCopied && texts.copied)}
      </p>
      <Button aria-disabled={isBusy} onClick={() => void run(copy)}>
        {texts.copy}
      </Button>
    </>
  );
}
