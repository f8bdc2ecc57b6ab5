/** The group's description and pinned messages, for a user who waits to be admitted. */
import { Info, type LucideIcon, Pin } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { MessageText } from '../message-text/message-text.tsx';
import './invite-preview-list.css';
import type { InvitePreview } from '../../../shared/status/mailbox.ts';

/** The texts of the founder's intro that are pinned too. */
export function pinnedIntroTexts({ intro, pins }: InvitePreview): ReadonlySet<string> {
  const introTexts = new Set(intro?.texts.map(({ text }) => text));
  return new Set(pins.map(({ text }) => text).filter((text) => introTexts.has(text)));
}

export function InvitePreviewList({ preview }: { readonly preview: InvitePreview }) {
  const { description, pins } = preview;
  // The intro is shown as part of the conversation, with those of its texts that are pinned.
  const inIntro = pinnedIntroTexts(preview);
  const others = pins.filter(({ text }) => !inIntro.has(text));
  if (description === '' && others.length === 0) return null;
  return (
    <ul className="invite-preview" aria-label={t.groupInfo.title}>
      {description !== '' && (
        <Item Icon={Info} head={t.mailbox.joining.welcome} text={description} />
      )}
      {others.map(({ author, text }, at) => (
        <Item key={at} Icon={Pin} head={sanitizeLine(author)} text={text} />
      ))}
    </ul>
  );
}

function Item(props: { readonly Icon: LucideIcon; readonly head: string; readonly text: string }) {
  const { head, Icon, text } = props;
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <li>
      <p className="invite-preview-head">
        <Icon size={14} aria-hidden />
        <bdi>{head}</bdi>
      </p>
      <MessageText text={text} unfolded={isUnfolded} onToggle={() => setUnfolded(!isUnfolded)} />
    </li>
  );
}
