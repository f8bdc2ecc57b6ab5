/** Dialogs of a list: add an option, confirm closing, and show all participants. */
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { describeCount } from '../../../shared/i18n/row-text.ts';
import { seatedIn, waitingListOf } from '../../../shared/view/seats.ts';
import { listAt } from '../../../shared/view/series.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { useTextMessage } from '../message-text/quote.tsx';
import { labelOf } from './list-card.tsx';
import { OptionForm } from './list-form.tsx';

export function ListDialog(props: {
  readonly kind: 'add-option' | 'close-list' | 'list-result';
  readonly messageId: MessageId;
  readonly occurrence?: number | undefined;
  readonly onClose: () => void;
}) {
  const { kind, messageId, onClose } = props;
  const { closeList, showWarning } = useActions();
  const whole = useTextMessage(
    messageId,
    (content) => content.list !== undefined && (kind === 'list-result' || !content.list.isClosed),
    onClose,
  )?.content.list;
  const list = whole && listAt(whole, props.occurrence);

  async function close(): Promise<void> {
    const closed = await closeList({ message: messageId });
    if (!closed.ok) showWarning(closed.error.message);
  }

  if (!list) return null;
  if (kind === 'add-option') return <OptionForm {...props} list={list} />;
  if (kind === 'close-list') {
    return (
      <ConfirmDialog
        title={t.lists.closeTitle}
        label={t.lists.closeIt}
        onConfirm={() => void close()}
        onClose={onClose}
      >
        <p>{t.lists.closeWords}</p>
      </ConfirmDialog>
    );
  }
  return (
    <Dialog title={t.lists.showAll} onClose={onClose}>
      {list.options.map((option) => (
        <section key={option.number} className="list-result">
          <h3>
            <bdi>{labelOf(list, option)}</bdi> <span>{describeCount(list, option)}</span>
          </h3>
          {option.by.length === 0 ? <p>{t.lists.nobody}</p> : <Names people={seatedIn(option)} />}
          {waitingListOf(option).length > 0 && (
            <>
              <p>{t.lists.inLine}</p>
              <Names people={waitingListOf(option)} />
            </>
          )}
        </section>
      ))}
    </Dialog>
  );
}

function Names({ people }: { readonly people: readonly PersonKey[] }) {
  const status = useChat((state) => state.status);
  return (
    <ol>
      {people.map((who) => (
        <li key={who}>
          <MemberAvatar who={who} size="small" />
          <bdi>{authorName(status, who)}</bdi>
        </li>
      ))}
    </ol>
  );
}
