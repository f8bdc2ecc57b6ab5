/** Topic components outside their lists: a message's topic label, the menu that moves a message, and the naming dialogs. */
import { Menu } from '@base-ui/react/menu';
import { Check, FolderInput } from 'lucide-react';
import { use, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { findTopicByName } from '../../../shared/record/directories/topic-directory.ts';
import { err } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useIncrementalList } from '../../hooks/use-incremental-list.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { isAdmin } from '../../store/selectors.ts';
import { PlaceContext, useActions, useChat } from '../../store/store-context.tsx';
import {
  isClosedToUser,
  mayManage,
  topicById,
  topicsByName,
  topicsIn,
} from '../../store/topics.ts';
import { Submenu } from '../../ui/menu/submenu.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { NameDialog } from '../people/name-dialog.tsx';
import './topics.css';

/** A click filters the conversation to this topic. Hidden while that filter is active, and in a thread of this topic. */
export function TopicLabel(props: { readonly topic: TopicId; readonly isTabbable: boolean }) {
  const { isTabbable, topic } = props;
  const { selectTopic } = useActions();
  const isInItsThread = use(PlaceContext)?.topic === topic;
  const name = useChat((state) =>
    state.conversation.topic === topic ? '' : sanitizeLine(topicById(state, topic)?.name ?? ''),
  );
  if (name === '' || isInItsThread) return null;
  return (
    <button
      type="button"
      className="row-topic"
      title={t.topics.show(name)}
      tabIndex={isTabbable ? 0 : -1}
      onClick={() => void selectTopic({ topic })}
    >
      <bdi className="truncate">{name}</bdi>
    </button>
  );
}

/** Moves a message to another topic. Available to its author and to admins, if the group has topics. */
export function MoveToTopicMenu(props: { readonly message: ShownText }) {
  const { author, id: message, topic = '' } = props.message;
  const { moveMessage, showWarning } = useActions();
  const topics = useChat(
    useShallow((state) =>
      topicsByName(topicsIn(state)).filter(
        (one) => !isClosedToUser(state.status, one) || one.id === topic,
      ),
    ),
  );
  const mayMove = useChat(({ status }) => mayManage(status, author));
  if (!mayMove || topics.length === 0) return null;

  async function move(to: TopicId): Promise<void> {
    if (to === topic) return;
    const moved = await moveMessage({ message, topic: to === '' ? null : to });
    if (!moved.ok) showWarning(moved.error.message);
  }

  return (
    <Submenu label={t.topics.move} icon={<FolderInput size={16} aria-hidden />}>
      <Menu.RadioGroup value={topic} onValueChange={(to: TopicId) => void move(to)}>
        <TopicChoices topics={[{ id: '', name: t.topics.none }, ...topics]} />
      </Menu.RadioGroup>
    </Submenu>
  );
}

function TopicChoices(props: { readonly topics: readonly Pick<TopicView, 'id' | 'name'>[] }) {
  const { mounted, refAt } = useIncrementalList(props.topics);
  return mounted.map((topic, at) => (
    <Menu.RadioItem
      key={topic.id}
      ref={refAt(at)}
      className="menu-item menu-choice"
      value={topic.id}
      closeOnClick
    >
      <Menu.RadioItemIndicator className="menu-chosen">
        <Check size={16} aria-hidden />
      </Menu.RadioItemIndicator>
      <bdi>{sanitizeLine(topic.name)}</bdi>
    </Menu.RadioItem>
  ));
}

/** Creates a topic and switches to it. */
export function NewTopicDialog({ onClose }: { readonly onClose: () => void }) {
  const { getOrCreateTopic, reserveForAnnouncements, selectTopic } = useActions();
  const mayAnnounce = useChat(({ status }) => isAdmin(status));
  const topics = useChat(topicsIn);
  const [isAnnouncing, setAnnouncing] = useState(false);

  async function open(typed: string) {
    const name = withoutHashSign(typed);
    if (findTopicByName(topics, name) !== undefined) return err({ message: t.topics.taken });
    const opened = await getOrCreateTopic({ name });
    if (!opened.ok) return opened;
    await selectTopic({ topic: opened.value });
    return isAnnouncing ? reserveForAnnouncements({ topic: opened.value }) : opened;
  }

  const { begin, forAdmins } = t.topics.announcements;
  return (
    <NameDialog {...t.topics.open} name="" onSave={open} onClose={onClose}>
      {mayAnnounce && (
        <ToggleField
          label={begin}
          hint={forAdmins}
          checked={isAnnouncing}
          onChange={setAnnouncing}
        />
      )}
    </NameDialog>
  );
}

export function RenameTopicDialog(props: {
  readonly topic: TopicId;
  readonly onClose: () => void;
}) {
  const { onClose, topic } = props;
  const { renameTopic } = useActions();
  const name = useChat((state) => topicById(state, topic)?.name ?? '');
  return (
    <NameDialog
      {...t.topics.rename}
      name={name}
      onSave={(next) => renameTopic({ topic, name: withoutHashSign(next) })}
      onClose={onClose}
    />
  );
}

/** People type a channel's name as Slack shows it. In `#1` the sign means “number”. */
function withoutHashSign(name: string): string {
  return name.replace(/^\s*#(?=\p{L})/u, '');
}
