/** The import of Slack's export: the user ticks channels, watches them being sent, and reads what was left out. */
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isLocalTime } from '../../../shared/archive/calendar.ts';
import {
  CHANNEL_KINDS,
  type SlackChannel,
  type SlackWorkspace,
} from '../../../shared/archive/slack-workspace.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { ARCHIVE_ENDING, archiveFileName } from '../../../shared/files/archive-name.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { findTopicByName } from '../../../shared/record/directories/topic-directory.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isClosedToUser, topicsIn } from '../../store/topics.ts';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { describeDays } from './describe.ts';
import {
  type ImportProgress,
  type ImportReport,
  sendChannels,
  topicNameOf,
} from './send-channels.ts';
import { useTask } from './use-task.ts';

const SEARCH_PAGE = 200;
const INDEX_WAIT_MS = 500;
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
  const [unfinished] = useState(useChat(useShallow(unfinishedFileNames)));
  const fileNames = useTask(
    useCallback(
      async (host: ReaderDeps) =>
        new Set([...unfinished, ...(await finalArchiveNames(actions, host))]),
      [actions, unfinished],
    ),
  );
  // The button that has led to each step is gone, so the step takes the focus.
  const start = useRef<HTMLDivElement>(null);
  const isSending = progress !== null;
  useEffect(() => start.current?.focus(), [isSending, report]);

  function share(channels: readonly SlackChannel[]): void {
    if (group === null || running.current !== null) return;
    running.current = new AbortController();
    void sendChannels(actions, { channels, group, workspace }, running.current.signal, (step) =>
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
      {fileNames.kind === 'running' && <ProgressLine words={t.archive.searching} />}
      {fileNames.kind === 'failed' && <FieldError message={t.archive.unreadable} />}
      {fileNames.kind === 'done' && progress === null && (
        <ChannelChoice
          channels={workspace.channels}
          fileNames={fileNames.value}
          chooser={chooser}
          onShare={share}
        />
      )}
    </div>
  );
}

/** The file names of the archives among the group's final messages. */
async function finalArchiveNames(
  { search }: ChatActions,
  { pause }: ReaderDeps,
): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  for (let before: number | null = null; ; await pause()) {
    const found: Awaited<ReturnType<typeof search>> = await search({
      query: `has:file "${ARCHIVE_ENDING}"`,
      before,
      limit: SEARCH_PAGE,
    });
    if (!found.isComplete) {
      await new Promise((resolve) => void setTimeout(resolve, INDEX_WAIT_MS));
      continue;
    }
    for (const { row } of found.hits) if (row.kind === 'text' && row.file) names.add(row.file.name);
    if (found.hits.length < SEARCH_PAGE) return names;
    before = found.hits.at(-1)?.row.rowIndex ?? null;
  }
}

/** The names of the files that are being sent to the selected group, or wait for their numbers. */
function unfinishedFileNames({
  app,
  conversation,
  draftAttachments,
}: ChatState): readonly string[] {
  return [
    ...draftAttachments.flatMap(({ file, group, sending }) =>
      group === app.selected && sending !== null ? file.name : [],
    ),
    ...conversation.foldedPending.rows.flatMap(
      (row) => (row.kind === 'text' && row.file?.name) || [],
    ),
  ];
}

function ChannelChoice(props: {
  readonly channels: readonly SlackChannel[];
  /** The names of the files that the group has already. */
  readonly fileNames: ReadonlySet<string>;
  readonly chooser: ReactNode;
  readonly onShare: (channels: readonly SlackChannel[]) => void;
}) {
  const { channels, fileNames } = props;
  const texts = t.importing.slack;
  const closedTopics = useChat(
    useShallow((state) => topicsIn(state).filter((topic) => isClosedToUser(state.status, topic))),
  );
  const closed = useMemo(
    () =>
      new Set(channels.filter((channel) => findTopicByName(closedTopics, topicNameOf(channel)))),
    [channels, closedTopics],
  );
  const isHere = ({ title }: SlackChannel): boolean => fileNames.has(archiveFileName(title));
  const [missingPublic] = useState(() =>
    channels.filter((channel) => channel.kind === 'public' && !isHere(channel)),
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
                    {(closed.has(channel) && texts.isClosed) ||
                      (isHere(channel) && texts.isHere) ||
                      spanOf(channel)}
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
