/** A message of an archive. It has no avatar, tick or number, so that it cannot pass for a member's own. */
import { Paperclip } from 'lucide-react';
import { memo, type ReactNode, useState } from 'react';
import type { ArchivedMessage } from '../../../shared/archive/archive.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { linkify } from '../../../shared/markup/parse-text.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { matchSearchTerms, type ParsedSearch } from '../../../shared/view/search-text.ts';
import { BrowserLink, foldText } from '../message-text/message-text.tsx';
import { TextWithSpoilers } from '../message-text/spoiler.tsx';
import { Button } from '../../ui/button.tsx';
import { splitAtCode } from './code-runs.ts';
import { formatLocal } from './describe.ts';
import './archive.css';

export const ArchivedLine = memo(function ArchivedLine(props: {
  readonly index: number;
  readonly message: ArchivedMessage;
  /** The message above; for one that is no reply, the last such message. */
  readonly above: ArchivedMessage | undefined;
  readonly followsReply?: boolean;
  /** The query whose matches are highlighted. */
  readonly search?: ParsedSearch;
  readonly isCurrent?: boolean;
}) {
  const { above, index, isCurrent = false, message, search } = props;
  const { author, hadAttachment, isReply = false, text, time } = message;
  const [isUnfolded, setIsUnfolded] = useState(false);
  const shown = isUnfolded || isCurrent ? text : foldText(text);
  const isNewDay = above?.time.slice(0, 10) !== time.slice(0, 10);
  const showsAuthor =
    isNewDay || above?.author !== author || isReply !== (props.followsReply === true);
  return (
    <li data-index={index} data-reply={isReply}>
      {isNewDay && !isReply && <h3 className="archived-day">{formatLocal(time, 'weekday')}</h3>}
      <div className="archived" data-notice={author === ''} aria-current={isCurrent}>
        {isReply && <span className="sr-only">{t.archive.reply}</span>}
        {author !== '' && (
          <bdi className={showsAuthor ? 'archived-author truncate' : 'sr-only'}>
            {sanitizeLine(author)}
            {isReply && isNewDay && (
              <span className="archive-facts">{t.archive.repliedOn(formatLocal(time, 'day'))}</span>
            )}
          </bdi>
        )}
        <div className="archived-text">
          {hadAttachment && (
            <p className="archived-left-out">
              <Paperclip size={12} aria-hidden />
              {t.archive.leftOut}
            </p>
          )}
          <p dir="auto">
            <TextWithSpoilers text={shown} render={(run) => withCode(run, search)} />
          </p>
          {shown !== text && (
            <Button look="link" onClick={() => setIsUnfolded(true)}>
              {t.message.showAll(text.length)}
            </Button>
          )}
        </div>
        <time>{formatLocal(time, 'time')}</time>
      </div>
    </li>
  );
});

function withCode(run: string, search: ParsedSearch | undefined): ReactNode {
  return splitAtCode(run).map(({ kind, text }, key) =>
    kind === 'plain' ? (
      <span key={key}>{withLinks(text, search)}</span>
    ) : (
      <code key={key} dir="ltr" data-block={kind === 'code-block'}>
        {highlighted(text, search)}
      </code>
    ),
  );
}

/** Renders links but no other markup: `*` means something else in WhatsApp, and `#12` does not refer to a message of this group. */
function withLinks(run: string, search: ParsedSearch | undefined): ReactNode {
  return linkify(run).map((node, key) =>
    typeof node === 'string' ? (
      <span key={key}>{highlighted(node, search)}</span>
    ) : (
      <BrowserLink key={key} href={node.href ?? ''}>
        {highlighted(node.children[0] as string, search)}
      </BrowserLink>
    ),
  );
}

function highlighted(text: string, search: ParsedSearch | undefined): ReactNode {
  if (search === undefined || search.words.length === 0) return text;
  const { marks } = matchSearchTerms(text, search);
  const parts = marks.flatMap(([from, to], at) => [
    text.slice(marks[at - 1]?.[1] ?? 0, from),
    <mark key={from}>{text.slice(from, to)}</mark>,
  ]);
  return [...parts, text.slice(marks.at(-1)?.[1] ?? 0)];
}
