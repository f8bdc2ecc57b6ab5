/** Dialogs of a list: add an option, confirm closing, and show all participants. */
import { useEffect } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { List } from '../../../shared/record/list.ts';
import { describeCount } from '../../../shared/view/row-text.ts';
import { seatedIn, waitingListOf } from '../../../shared/view/seats.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmButtons } from '../../ui/confirm-buttons.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { useMessage } from '../message/quote.tsx';
import { labelOf } from './list-card.tsx';
import { OptionForm } from './list-form.tsx';

interface ListDialogProps {
  readonly message: MessageId;
  readonly onClose: () => void;
}

export function ListDialog({
  kind,
  ...props
}: ListDialogProps & { readonly kind: 'add-option' | 'close-list' | 'list-result' }) {
  const { onClose } = props;
  const row = useMessage(props.message);
  const list = row?.content.kind === 'text' ? row.content.list : undefined;
  // The list was deleted, hidden or closed meanwhile.
  const isOver =
    row !== undefined && (list === undefined || (list.isClosed && kind !== 'list-result'));
  useEffect(() => {
    if (isOver) onClose();
  }, [isOver, onClose]);
  if (list === undefined) return null;
  if (kind === 'add-option') return <OptionForm {...props} list={list} />;
  return kind === 'close-list' ? (
    <ClosingDialog {...props} />
  ) : (
    <ResultDialog list={list} onClose={onClose} />
  );
}

function ClosingDialog({ message, onClose }: ListDialogProps) {
  const { closeList, report } = useActions();

  async function close(): Promise<void> {
    const closed = await closeList({ message });
    if (!closed.ok) report(closed.error.message);
  }

  return (
    <Dialog title={t.lists.closeTitle} onClose={onClose}>
      <p>{t.lists.closeWords}</p>
      <ConfirmButtons label={t.lists.closeIt} onConfirm={() => void close()} onClose={onClose} />
    </Dialog>
  );
}

function ResultDialog({ list, onClose }: { readonly list: List; readonly onClose: () => void }) {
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
