/** The bar above the conversation: the group's description, and one pinned message at a time. */
import { Info, List, Pin } from 'lucide-react';
import { useState } from 'react';
import { textWithSchedule } from '../../../shared/i18n/event-text.ts';
import type { PinView } from '../../../shared/status/group-info.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useExcerptedMessage } from '../message-text/quote.tsx';
import './info-bar.css';

export function InfoBar() {
  const { run } = useActions();
  const description = useChat(({ status }) => status?.description?.text);
  const pins = useChat(({ status }) => status?.pins);
  if (description === undefined && pins === undefined) return null;
  return (
    <section className="info-bar" aria-label={t.groupInfo.title}>
      {description !== undefined && (
        <button
          type="button"
          className="info-description"
          title={t.groupInfo.title}
          onClick={() => run('group-info')}
        >
          <Info size={14} aria-hidden />
          <span className="sr-only">{t.groupInfo.description} </span>
          <PreviewLine className="truncate" text={description} />
        </button>
      )}
      {/* The key remounts the line when a message is pinned, so that it shows the new pin. */}
      {pins?.[0] !== undefined && <PinnedLine key={pins[0].message} pins={pins} latest={pins[0]} />}
    </section>
  );
}

/** A click jumps to the pin that is shown, and then shows the next older pin. */
function PinnedLine({
  latest,
  pins,
}: {
  readonly pins: readonly PinView[];
  readonly latest: PinView;
}) {
  const { goToMessage, run } = useActions();
  const [chosen, setChosen] = useState<MessageId>();
  const pin = pins.find(({ message }) => message === chosen) ?? latest;
  const at = pins.indexOf(pin);
  const by = useChat(({ status }) => authorName(status, pin.by));
  const row = useExcerptedMessage(pin.message);
  const reason = row?.content.kind === 'blocked' ? t.direct.blocking.folded : t.message.notHere;
  const missing = row === undefined ? '…' : reason;
  return (
    <div className="info-pins">
      <button
        type="button"
        className="info-pin"
        title={t.message.show}
        onClick={() => {
          goToMessage(pin.message);
          setChosen(pins[at + 1]?.message);
        }}
      >
        <Pin size={16} aria-hidden />
        <span className="info-pin-head">
          <span className="truncate">{t.pins.by(by)}</span>
          {pins.length > 1 && (
            <span className="info-pin-count"> {t.pins.position(at + 1, pins.length)}</span>
          )}
        </span>{' '}
        <PreviewLine
          className="truncate"
          text={
            row?.content.kind === 'text'
              ? textWithSchedule(row.content, 'here') || messageSummaryOf(row.content)
              : missing
          }
        />
      </button>
      <IconButton Icon={List} label={t.pins.title} onClick={() => run('pins')} />
    </div>
  );
}
