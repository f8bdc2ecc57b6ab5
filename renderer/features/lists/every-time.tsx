/** The checkbox for a standing *Going* on a series. */
import { zoneMsAt } from '../../../shared/i18n/date-formats.ts';
import { answerOf } from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { List } from '../../../shared/record/list.ts';
import { isSeries } from '../../../shared/view/recurrence.ts';
import { standingSince } from '../../../shared/view/series.ts';
import { useMinute } from '../../hooks/use-today.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCurrentHere } from './list-summary.ts';

/** Nothing is shown where seats are limited. */
export function EveryTime(props: {
  readonly message: MessageId;
  /** The whole series. */
  readonly list: List;
  readonly selfPerson: PersonKey;
  readonly isTabbable: boolean;
}) {
  const { list, message, selfPerson } = props;
  const { pick, showWarning } = useActions();
  const now = useMinute();
  const canSend = useChat(({ status }) => canSendToGroup(status));
  const { event, isClosed, options, standing = [] } = list;
  const going = options.find((option) => answerOf(list, option) === 'going');
  if (!isSeries(event) || going?.seats !== 0 || isClosed || !isCurrentHere(list, now)) return null;
  const change = async (isOn: boolean): Promise<void> => {
    const since = standingSince(event, now, zoneMsAt(now));
    const picked = await pick({ message, option: going.number, isOn, since });
    if (!picked.ok) showWarning(picked.error.message);
  };
  return (
    <label className="series-every-time">
      <input
        type="checkbox"
        checked={standing.some(
          ({ option, until, who }) =>
            who === selfPerson && option === going.number && until === null,
        )}
        disabled={!canSend}
        tabIndex={props.isTabbable ? 0 : -1}
        onChange={({ target }) => void change(target.checked)}
      />
      {t.events.series.everyTime}
    </label>
  );
}
