/** The import of Slack's export: the user ticks channels, watches them being sent, and reads what was left out. */
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isLocalTime } from '../../../shared/archive/calendar.ts';
import {
  type ChannelComparison,
  compareChannels,
} from '../../../shared/archive/slack-comparison.ts';
import {
  CHANNEL_KINDS,
  type SlackChannel,
  type SlackWorkspace,
} from '../../../shared/archive/slack-workspace.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { findTopicByName } from '../../../shared/record/directories/topic-directory.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isClosedToUser, topicsIn } from '../../store/topics.ts';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { describeDays } from './describe.ts';
import { filesBeingSent, listGroupArchives } from './group-archives.ts';
import { localTimeOf, timeOf } from './local-time.ts';
import {
  type ImportProgress,
  type ImportReport,
  sendChannels,
  topicNameOf,
} from './send-channels.ts';
import { useTask } from './use-task.ts';

const NAMES_LISTED = 10;

interface Props {
  readonly workspace: SlackWorkspace;
  readonly chooser: ReactNode;
  readonly onClose: () => void;
}

export function SlackImport({ chooser, onClose, workspace }: Props) {
  const actions = useActions();
  const group = useChat(({ app }) => app.selected);
  const [progress, setProgress] = useState<
    (ImportProgress & { readonly channels: readonly SlackChannel[] }) | null
  >(null);
  const [report, setReport] = useState<ImportReport | null>(null);
  const running = useRef<AbortController>(null);
  useEffect(() => () => running.current?.abort(), []);
  const [unfinished] = useState({
    files: useChat(useShallow(filesBeingSent)),
    rows: useChat(({ conversation }) => conversation.foldedPending.rows),
  });
  const compared = useTask(
    useCallback(
      async (host: ReaderDeps) => {
        const archives = await listGroupArchives(actions, unfinished, host);
        return compareChannels(workspace.channels, archives, host, timeOf);
      },
      [actions, unfinished, workspace],
    ),
  );
  // The button that has led to each step is gone, so the step takes the focus.
  const start = useRef<HTMLDivElement>(null);
  const isSending = progress !== null;
  useEffect(() => start.current?.focus(), [isSending, report]);

  function share(channels: readonly SlackChannel[]): void {
    if (group === null || running.current !== null || compared.kind !== 'done') return;
    running.current = new AbortController();
    const choice = { channels, comparisons: compared.value, group, workspace };
    void sendChannels(actions, choice, running.current.signal, (step) =>
      setProgress({ ...step, channels }),
    ).then(setReport);
  }

  return (
    <div ref={start} className="import-preview" tabIndex={-1}>
      {report !== null && <Report report={report} onClose={onClose} />}
      {report === null && progress !== null && (
        <>
          <ProgressLine
            words={t.importing.slack.sending(
              progress.channels[progress.at]?.title ?? '',
              progress.at + 1,
              progress.channels.length,
            )}
          />
          <progress
            className="import-progress"
            aria-label={t.importing.title}
            max={100}
            value={progress.percent}
          />
          <p>{t.importing.slack.closing}</p>
        </>
      )}
      {compared.kind === 'running' && <ProgressLine words={t.archive.searching} />}
      {compared.kind === 'failed' && <FieldError message={t.archive.unreadable} />}
      {compared.kind === 'done' && progress === null && (
        <ChannelChoice
          channels={workspace.channels}
          comparisons={compared.value}
          chooser={chooser}
          onShare={share}
        />
      )}
    </div>
  );
}

function ChannelChoice(props: {
  readonly channels: readonly SlackChannel[];
  readonly comparisons: ReadonlyMap<SlackChannel, ChannelComparison>;
  readonly chooser: ReactNode;
  readonly onShare: (channels: readonly SlackChannel[]) => void;
}) {
  const { channels, comparisons } = props;
  const texts = t.importing.slack;
  const closedTopics = useChat(
    useShallow((state) => topicsIn(state).filter((topic) => isClosedToUser(state.status, topic))),
  );
  const closed = useMemo(
    () =>
      new Set(channels.filter((channel) => findTopicByName(closedTopics, topicNameOf(channel)))),
    [channels, closedTopics],
  );
  const [missingPublic] = useState(() =>
    channels.filter((channel) => {
      const comparison = comparisons.get(channel);
      const isNew =
        comparison === undefined || (comparison.missing !== null && !comparison.isUncertain);
      return channel.kind === 'public' && isNew;
    }),
  );
  const [ticked, setTicked] = useState<ReadonlySet<SlackChannel>>(new Set(missingPublic));
  const chosen = channels.filter((channel) => ticked.has(channel) && !closed.has(channel));
  const notPublic = chosen.filter(({ kind }) => kind !== 'public');
  const hasPublic = chosen.length > notPublic.length;
  function toggle(channel: SlackChannel): void {
    const next = new Set(ticked);
    if (!next.delete(channel)) next.add(channel);
    setTicked(next);
  }
  return (
    <>
      <p>{texts.about}</p>
      <p>{texts.whoReads}</p>
      {CHANNEL_KINDS.filter((kind) => channels.some((one) => one.kind === kind)).map((kind) => (
        <fieldset key={kind} className="import-channels">
          <legend>{texts.kinds[kind]}</legend>
          {kind === 'public' && missingPublic.length > 1 && (
            <Button
              look="link"
              onClick={() =>
                setTicked(new Set([...notPublic, ...(hasPublic ? [] : missingPublic)]))
              }
            >
              {hasPublic ? texts.none : texts.all}
            </Button>
          )}
          {channels
            .filter((channel) => channel.kind === kind)
            .map((channel) => (
              <label key={channel.title} className="option">
                <input
                  type="checkbox"
                  checked={ticked.has(channel) && !closed.has(channel)}
                  disabled={closed.has(channel)}
                  onChange={() => toggle(channel)}
                />
                <span>
                  <bdi>{channel.title}</bdi>{' '}
                  <span className="field-hint">
                    {closed.has(channel)
                      ? texts.isClosed
                      : hintOf(channel, comparisons.get(channel))}
                  </span>
                </span>
              </label>
            ))}
        </fieldset>
      ))}
      <div role="status" hidden={notPublic.length === 0}>
        {notPublic.length > 0 && (
          <p className="import-warning">
            {texts.notPublic(listOf(notPublic.map(({ title }) => title)))}
          </p>
        )}
      </div>
      <div className="dialog-actions">
        {props.chooser}
        <Button look="primary" disabled={chosen.length === 0} onClick={() => props.onShare(chosen)}>
          {texts.share(chosen.length)}
        </Button>
      </div>
    </>
  );
}

function hintOf(channel: SlackChannel, comparison: ChannelComparison | undefined): string {
  const texts = t.importing.slack;
  if (comparison === undefined) return spanOf(channel);
  if (comparison.missing === null) return texts.isHere;
  if (comparison.isUncertain) return texts.isUncertain;
  const [first, last] = comparison.missing;
  return texts.isPartlyNew(describeDays(localTimeOf(first * 1000), localTimeOf(last * 1000)));
}

function spanOf({ days }: SlackChannel): string {
  const [first = '', last = ''] = [days[0], days.at(-1)].map(
    (day) => `${day?.name.slice(0, 10)} 00:00`,
  );
  return isLocalTime(first) && isLocalTime(last) ? describeDays(first, last) : '';
}

function listOf(titles: readonly string[]): string {
  return [...titles.slice(0, NAMES_LISTED), ...(titles.length > NAMES_LISTED ? ['…'] : [])].join(
    '; ',
  );
}

function Report({
  onClose,
  report,
}: {
  readonly report: ImportReport;
  readonly onClose: () => void;
}) {
  const { channels, damaged, empty, failure, messages } = report;
  const texts = t.importing.slack;
  return (
    <>
      <p className="import-summary" role="status">
        {texts.sent(channels, t.archive.count(messages))}
      </p>
      {empty.length > 0 && <p>{texts.empty(listOf(empty))}</p>}
      {damaged[0] !== undefined && (
        <p className="import-warning">{texts.damaged(damaged.length, damaged[0])}</p>
      )}
      {failure !== null && <FieldError message={failure} />}
      <div className="dialog-actions">
        <Button look="primary" onClick={onClose}>
          {t.common.close}
        </Button>
      </div>
    </>
  );
}
