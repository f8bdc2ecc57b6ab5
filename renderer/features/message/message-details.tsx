/** Message details: when it was written and became final, which members store it, and its edit history. */
import { Eye } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { withSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageDetails as Details, MessageVersion } from '../../../shared/ipc/contract.ts';
import { isOnServer } from '../../../shared/status/mailbox.ts';
import { isFormerMember, type PeerKey, type Seq } from '../../../shared/model.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { deliveryOf, describeDelivery } from '../../store/conversation/delivery.ts';
import {
  fileHoldersOf,
  holdersOf,
  ownerNamesOf,
  readersOf,
} from '../../store/conversation/holders.ts';
import { versionsOf } from '../../store/conversation/references.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';
import {
  authorName,
  awaitedVoters,
  canSendToGroup,
  deviceOwnerLabel,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatFull } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';
import { TextWithSpoilers } from '../message-text/spoiler.tsx';
import { useSeqGap } from './use-seq-gap.ts';
import './message-details.css';
import type { FileState, PeerStatus } from '../../../shared/status/peer.ts';

export function MessageDetailsPanel(props: {
  /** A message that comes from its row has `seqAbove`. */
  readonly message: ShownMessage & { readonly seqAbove?: Seq | null };
  readonly onClose: () => void;
}) {
  const { message, onClose } = props;
  const { author, id, content, writtenAt, seq } = message;
  const { getDetails, openInspector } = useActions();
  const { inspects } = useCapabilities();
  // Null while loading, and for a message that is not final.
  const details = useAsyncValue(useCallback(() => getDetails({ message: id }), [getDetails, id]));
  const gap = useSeqGap(message.seqAbove ?? null, seq, true);
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  const earlier = versionsOf(conversation, message, details?.versions ?? []).slice(0, -1);
  const presence = useChat((state) => state.presence);
  const deliveries = useChat((state) => state.deliveries);
  const readers = readersOf({ deliveries, presence, status }, message).map((who) =>
    authorName(status, who),
  );
  const delivery = useChat(useShallow((chat) => deliveryOf(chat, message)));
  return (
    <Dialog title={t.messageDetails.title} onClose={onClose}>
      <dl className="message-facts">
        {delivery !== null && (
          <Fact label={t.messageDetails.delivery}>{describeDelivery(delivery)}</Fact>
        )}
        <Fact label={t.messageDetails.written}>
          <RichSentence
            of={t.messageDetails.writtenAt(
              formatFull(writtenAt),
              <bdi>{authorName(status, author)}</bdi>,
            )}
          />
        </Fact>
        {message.expiresAt !== undefined && (
          <Fact label={t.messageDetails.disappears}>{formatFull(message.expiresAt)}</Fact>
        )}
        <Fact label={t.messageDetails.number}>
          {seq === null ? explainMissingNumber(status) : t.messageDetails.numberIs(seq)}
          {gap !== '' && <p>{gap}</p>}
        </Fact>
        {seq !== null && <Fact label={t.messageDetails.final}>{describeFinal(details)}</Fact>}
        <MessageHolders message={message} />
        {content.kind === 'text' && content.file !== undefined && (
          <FileHolders
            digest={content.file.digest}
            isReduced={content.reducedPicture !== undefined}
          />
        )}
        {readers.length > 0 && <Fact label={t.messageDetails.readBy}>{t.and(readers)}</Fact>}
      </dl>
      {inspects && (
        <Button onClick={() => void openInspector({ message: id })}>
          <Eye size={16} aria-hidden />
          {t.messageDetails.watch}
        </Button>
      )}
      {earlier.length > 0 && <EarlierTexts versions={earlier} />}
    </Dialog>
  );
}

function Fact({ children, label }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </>
  );
}

/** The members who have the message, those for whom it waits in the mailbox, and those who lack it. */
function MessageHolders({ message }: { readonly message: ShownMessage }) {
  const status = useChat((state) => state.status);
  const presence = useChat((state) => state.presence);
  const deliveries = useChat((state) => state.deliveries);
  const { lacking, storedOnRelaysFor, storedBy } = holdersOf(
    { deliveries, presence, status },
    message,
  );
  const holders = t.and(ownerNamesOf(status, storedBy));
  const isComplete = status?.members
    .filter((member) => !isFormerMember(member))
    .every(({ key }) => storedBy.includes(key));
  return (
    <>
      <Fact label={t.messageDetails.storedBy}>
        {isComplete ? holders : <RichSentence of={t.messageDetails.asFarAsHeard(holders)} />}
      </Fact>
      {storedOnRelaysFor.length > 0 && (
        <Fact label={t.messageDetails.leftFor}>{deviceNames(status, storedOnRelaysFor)}</Fact>
      )}
      {lacking.length > 0 && (
        <Fact label={t.messageDetails.notYetBy}>
          <RichSentence of={t.messageDetails.asFarAsHeard(deviceNames(status, lacking))} />
        </Fact>
      )}
    </>
  );
}

/** The members who have the file, and those who wait for it. Online members are queried when the dialog opens. */
function FileHolders(props: { readonly digest: string; readonly isReduced: boolean }) {
  const status = useChat((state) => state.status);
  const file = useChat(({ files }) => files.get(props.digest));
  if (file === undefined) return null;
  const { mail } = file;
  const awaitedBy = mail !== undefined && 'awaitedBy' in mail ? mail.awaitedBy : [];
  const note = explainFile(file, props.isReduced);
  const own = file.localBytes === file.size && status !== null ? [status.key] : [];
  const names = ownerNamesOf(status, [...fileHoldersOf(status, file), ...own]);
  return (
    <>
      <Fact label={t.delivery.holders}>
        <RichSentence
          of={t.messageDetails.asFarAsHeard(names.length === 0 ? t.delivery.nobody : t.and(names))}
        />
        {note !== null && canSendToGroup(status) && <p>{note}</p>}
        {mail?.kind === 'too-large' && <p>{t.delivery.tooLarge}</p>}
      </Fact>
      {awaitedBy.length > 0 && (
        <Fact label={t.delivery.awaitedBy}>
          <RichSentence of={t.messageDetails.asFarAsHeard(deviceNames(status, awaitedBy))} />
        </Fact>
      )}
    </>
  );
}

/** What the user should know about their own file; null if nothing. */
function explainFile({ isUndelivered, mail }: FileState, isReduced: boolean): string | null {
  if (mail?.kind === 'refused' && isOnServer(mail)) return t.delivery.oneServer;
  if (!isUndelivered) return null;
  const isUploading = mail?.kind === 'uploading' || mail?.kind === 'refused';
  return isReduced && !isUploading ? t.delivery.originalOnlyHere : t.delivery.fileOnlyHere;
}

function explainMissingNumber(status: PeerStatus | null): string {
  if (status === null || !canSendToGroup(status)) return t.states.unsendable.long;
  return t.messageDetails.noNumber(awaitedVoters(status));
}

function deviceNames(status: PeerStatus | null, keys: readonly PeerKey[]): string {
  return status === null
    ? ''
    : t.and([...new Set(keys.map((key) => deviceOwnerLabel(status, key)))]);
}

function EarlierTexts({ versions }: { readonly versions: readonly MessageVersion[] }) {
  return (
    <section aria-label={t.messageDetails.earlierTexts}>
      <h3 className="section-title">{t.messageDetails.saidBefore}</h3>
      <ol className="versions">
        {versions.map((version, index) => (
          // Versions are append-only, so the index is a stable key.
          // oxlint-disable-next-line react/no-array-index-key
          <li key={index}>
            <time>{formatFull(version.sentAt)}</time>
            <p>
              <TextWithSpoilers text={withSpoilerMarks(version.text)} />
            </p>
          </li>
        ))}
      </ol>
    </section>
  );
}

function describeFinal(details: Details | null): string {
  if (details === null) return '…';
  const { finalAt } = details;
  return finalAt === null
    ? t.messageDetails.finalEarlier
    : t.messageDetails.finalSince(formatFull(finalAt));
}
