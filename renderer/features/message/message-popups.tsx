/**
 * A message's popups: context menu, emoji picker, details and delete confirmation. One instance serves the whole list,
 * so that rows stay cheap and can unmount while a popup is open.
 */
import { Menu } from '@base-ui/react/menu';
import { Popover } from '@base-ui/react/popover';
import {
  ArrowDownToLine,
  Copy,
  CornerUpLeft,
  Ellipsis,
  ExternalLink,
  EyeOff,
  Forward,
  Hash,
  Images,
  Info,
  MessagesSquare,
  PenLine,
  SmilePlus,
  SquareCheck,
  Trash2,
} from 'lucide-react';
import {
  createContext,
  lazy,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  use,
  useCallback,
  useMemo,
  useRef,
  useState,
} from 'react';
import { copiedProgramText } from '../../../shared/markup/plain-text.ts';
import { canBeOpened } from '../../../shared/files/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { messageSummaryOf, textWithResult } from '../../../shared/i18n/row-text.ts';
import { isErasedOrHidden } from '../../../shared/view/row.ts';
import { useCanCopyPictures, useCapabilities } from '../../hooks/use-capabilities.ts';
import type { ChatState } from '../../store/chat-state.ts';
import {
  editTargetFor,
  isDeletable,
  isEditable,
  isHideable,
  messageById,
} from '../../store/conversation/references.ts';
import type { ShownMessage, ShownText } from '../../store/conversation/rows.ts';
import { authorName, canSendToGroup, otherGroups } from '../../store/selectors.ts';
import { useActions, useChat, usePlace } from '../../store/store-context.tsx';
import { isInClosedTopic } from '../../store/topics.ts';
import { PreviewLine } from '../../text/preview-line.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { Submenu } from '../../ui/menu/submenu.tsx';
import { SheetBackdrop } from '../../ui/touch/sheet-backdrop.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { QuickReactions } from '../emoji/quick-reactions.tsx';
import { LastCopyDialog, RemoveLocalCopyItem } from '../files/remove-local-copy.tsx';
import { type AttachmentProps, isDownloaded } from '../files/transfer.tsx';
import { PinItem } from '../group-info/pin-parts.tsx';
import { BookmarkItem, RemindMenu } from '../overview/bookmark.tsx';
import { MoveToTopicMenu } from '../topics/topic-parts.tsx';
import { ReactionItems } from './reaction-items.tsx';
import { useHidesProtocolDetails } from '../../ui/touch/use-hides-protocol-details.ts';
import { DeletionDialog } from './deletion-dialog.tsx';
import { HidingDialog } from './hiding-dialog.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import '../../ui/menu/menu.css';

const MessageDetailsPanel = lazy(async () => ({
  default: (await import('./message-details.tsx')).MessageDetailsPanel,
}));

/** A virtual anchor at the position of a click. */
interface VirtualAnchor {
  readonly getBoundingClientRect: () => DOMRect;
}

/** A dummy anchor for touch mode, where a menu is a bottom sheet and ignores its anchor's position. */
export const SHEET_ANCHOR: VirtualAnchor = { getBoundingClientRect: () => new DOMRect() };

/** It stays within a window that shrinks. */
export function clickAnchorOf({ clientX, clientY }: MouseEvent): VirtualAnchor {
  return {
    getBoundingClientRect: () =>
      new DOMRect(Math.min(clientX, innerWidth), Math.min(clientY, innerHeight), 0, 0),
  };
}

type Popup =
  | {
      readonly kind: 'menu' | 'emoji';
      readonly message: ShownText;
      /** The anchor button, or the position of a right click. */
      readonly anchor: HTMLElement | VirtualAnchor;
    }
  | { readonly kind: 'details'; readonly message: ShownText }
  | { readonly kind: 'deletion'; readonly message: ShownMessage }
  | { readonly kind: 'hiding'; readonly message: ShownText }
  | { readonly kind: 'last-copy'; readonly message: ShownText };

interface Popups {
  readonly open: (wanted: Popup) => void;
  /** Closes a popup that is anchored to one of this message's buttons. */
  readonly closeAnchoredTo: (messageId: MessageId) => void;
  /** The message whose popup is open. */
  readonly openFor: MessageId | null;
}

const PopupsContext = createContext<Popups>({
  open: () => undefined,
  closeAnchoredTo: () => undefined,
  openFor: null,
});

export function useMessagePopups(): Popups {
  return use(PopupsContext);
}

/** Context provider through which rows open popups. */
export function MessagePopups(props: { readonly children: ReactNode }) {
  const [wanted, open] = useState<Popup | null>(null);
  const isOffered = useChat((state) => wanted !== null && isStillOffered(state, wanted));
  const opened = isOffered ? wanted : null;
  const container = useRef<HTMLDivElement>(null);
  const openFor = opened?.message.id ?? null;
  const closeAnchoredTo = useCallback((messageId: MessageId) => {
    open((current) =>
      current?.message.id === messageId && isAnchoredToButton(current) ? null : current,
    );
  }, []);
  const popups = useMemo(() => ({ open, closeAnchoredTo, openFor }), [closeAnchoredTo, openFor]);
  return (
    <PopupsContext value={popups}>
      {props.children}
      <div ref={container}>
        {opened !== null && (
          <OpenedPopup
            // Remount for each popup, so that it opens at its own anchor.
            key={`${opened.kind} ${openFor}`}
            opened={opened}
            container={container}
            onOpen={open}
            // Close only this popup: a menu item may already have replaced it with another.
            onClose={() => open((current) => (current === opened ? null : current))}
          />
        )}
      </div>
    </PopupsContext>
  );
}

function isAnchoredToButton(opened: Popup): boolean {
  return 'anchor' in opened && opened.anchor instanceof HTMLElement;
}

/** A message that is deleted or has left the list has no actions, an admin can still delete a hidden one, and a read-only group allows only some. */
function isStillOffered(state: ChatState, { kind, message }: Popup): boolean {
  const content = messageById(state, message.id)?.content;
  const isDeletingHidden = message.content.kind === 'hidden' && content?.kind === 'hidden';
  if (content === undefined || (isErasedOrHidden(content) && !isDeletingHidden)) return false;
  return (
    kind === 'menu' || kind === 'details' || kind === 'last-copy' || canSendToGroup(state.status)
  );
}

interface PopupProps {
  readonly opened: Popup;
  readonly container: RefObject<HTMLDivElement | null>;
  readonly onOpen: (wanted: Popup) => void;
  readonly onClose: () => void;
}

function OpenedPopup(props: PopupProps) {
  const { container, onClose, onOpen, opened } = props;
  const { openThread, setDraftTarget, react } = useActions();
  const composerPlace = usePlace();
  const canRespond = useChat(({ status }) => canSendToGroup(status));
  const isClosed = useChat(isInClosedTopic);
  const isTouch = useIsTouch();
  useReturnFocus();
  if (opened.kind === 'deletion')
    return <DeletionDialog messages={[opened.message]} onClose={onClose} />;
  const { message } = opened;
  if (opened.kind === 'details')
    return (
      <OnDemand onClose={onClose}>
        <MessageDetailsPanel message={message} onClose={onClose} />
      </OnDemand>
    );
  if (opened.kind === 'hiding') return <HidingDialog message={message} onClose={onClose} />;
  if (opened.kind === 'last-copy') return <LastCopyDialog message={message} onClose={onClose} />;
  const { anchor } = opened;
  const align = anchor instanceof HTMLElement ? 'end' : 'start';
  const place = { className: 'menu-place', positionMethod: 'fixed', anchor, align } as const;
  const onOpenChange = (isOpen: boolean): void => {
    if (!isOpen) onClose();
  };
  const showEmoji = (): void => onOpen({ ...opened, kind: 'emoji' });
  if (opened.kind === 'menu') {
    return (
      <Menu.Root open modal={false} onOpenChange={onOpenChange}>
        <Menu.Portal container={container}>
          <Menu.Positioner {...place} sideOffset={4}>
            <SheetBackdrop onClose={onClose} />
            <Menu.Popup className="menu" aria-label={t.message.actions} finalFocus={false}>
              {/* Repeats the message, which the sheet may cover. Screen readers have just read it. */}
              {isTouch && (
                <div aria-hidden>
                  <PreviewLine className="sheet-excerpt" text={messageSummaryOf(message.content)} />
                </div>
              )}
              {canRespond && isTouch && <ReactionItems message={message} onMore={showEmoji} />}
              {/* The action buttons beside the menu button already offer reply and react. */}
              {canRespond && !(anchor instanceof HTMLElement) && (
                <Menu.Group className="menu-group">
                  {!isClosed && (
                    <MenuItem
                      Icon={CornerUpLeft}
                      label={t.message.reply}
                      onClick={() =>
                        setDraftTarget(composerPlace, { kind: 'reply', message: message.id })
                      }
                    />
                  )}
                  {!isClosed && composerPlace.thread === undefined && (
                    <MenuItem
                      Icon={MessagesSquare}
                      label={t.thread.start}
                      onClick={() => openThread(message.threadRoot ?? message.id)}
                    />
                  )}
                  {!isTouch && (
                    <MenuItem Icon={SmilePlus} label={t.message.react} onClick={showEmoji} />
                  )}
                </Menu.Group>
              )}
              <MenuItems message={message} onOpen={onOpen} />
            </Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
    );
  }
  return (
    <Popover.Root open onOpenChange={onOpenChange}>
      <Popover.Portal container={container}>
        <Popover.Positioner {...place} sideOffset={4}>
          <SheetBackdrop onClose={onClose} />
          <Popover.Popup
            className="menu reaction-choice"
            aria-label={t.message.reactWith}
            finalFocus={false}
          >
            <QuickReactions
              // Show the full picker in touch mode, because the message's sheet has already offered the common emoji.
              startsOpen={isTouch}
              onChoose={(emoji) => {
                void react({ message: message.id, emoji, isOn: true });
                onClose();
              }}
            />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface MenuItemsProps extends Pick<PopupProps, 'onOpen'> {
  readonly message: ShownText;
}

/** Three groups of items: edit and forward, copy and save, delete and hide. Touch mode moves the rarer ones to a submenu. */
function MenuItems({ message, onOpen }: MenuItemsProps) {
  const { setDraftTarget, copyText, forwardMessage } = useActions();
  const place = usePlace();
  const canForward = useChat((state) => otherGroups(state).length > 0);
  const { content } = message;
  const status = useChat((state) => state.status);
  const isTouch = useIsTouch();
  const organiseItems = (
    <>
      <BookmarkItem messageId={message.id} />
      <RemindMenu messageId={message.id} />
      <PinItem messageId={message.id} />
      {!message.staysInThread && <MoveToTopicMenu message={message} />}
    </>
  );
  return (
    <>
      <Menu.Group className="menu-group">
        {isEditable(status, message) && (
          <MenuItem
            Icon={PenLine}
            label={t.message.edit}
            onClick={() => setDraftTarget(place, editTargetFor(status, message))}
          />
        )}
        {canForward && (
          <MenuItem
            Icon={Forward}
            label={t.message.forward}
            onClick={() => void forwardMessage(message)}
          />
        )}
        {!isTouch && organiseItems}
      </Menu.Group>
      <Menu.Group className="menu-group">
        {content.text !== '' && (
          <MenuItem
            Icon={Copy}
            label={t.message.copyText}
            onClick={() =>
              void copyText({
                text:
                  content.program === undefined
                    ? textWithResult(content, (who) => authorName(status, who))
                    : copiedProgramText(content.text),
              })
            }
          />
        )}
        {content.file !== undefined && <FileItems messageId={message.id} file={content.file} />}
        {content.file === undefined && !isTouch ? (
          <RareItems message={message} onOpen={onOpen} />
        ) : (
          <Submenu label={t.common.more} icon={<Ellipsis size={16} aria-hidden />}>
            {isTouch && <Menu.Group className="menu-group">{organiseItems}</Menu.Group>}
            {content.file !== undefined && (
              <Menu.Group className="menu-group">
                <OpenFileItem messageId={message.id} file={content.file} />
                <RemoveLocalCopyItem
                  messageId={message.id}
                  digest={content.file.digest}
                  onLastCopy={() => onOpen({ kind: 'last-copy', message })}
                />
              </Menu.Group>
            )}
            <Menu.Group className="menu-group">
              <RareItems message={message} onOpen={onOpen} />
            </Menu.Group>
          </Submenu>
        )}
      </Menu.Group>
      <Menu.Group className="menu-group">
        {isDeletable(status, message) && (
          <MenuItem
            Icon={Trash2}
            label={t.message.delete}
            isDestructive
            onClick={() => onOpen({ kind: 'deletion', message })}
          />
        )}
        {isHideable(status, message) && (
          <MenuItem
            Icon={EyeOff}
            label={t.message.hide}
            isDestructive
            onClick={() => onOpen({ kind: 'hiding', message })}
          />
        )}
      </Menu.Group>
    </>
  );
}

/** Rarely used items. They are in a submenu in touch mode, and for a message with a file. */
function RareItems({ message, onOpen }: MenuItemsProps) {
  const { beginSelection, copyText } = useActions();
  const { seq } = message;
  const hidesProtocolDetails = useHidesProtocolDetails();
  return (
    <>
      {seq !== null && !hidesProtocolDetails && (
        <MenuItem
          Icon={Hash}
          label={t.message.copyNumber(seq)}
          onClick={() => void copyText({ text: `#${seq}` })}
        />
      )}
      <MenuItem
        Icon={SquareCheck}
        label={t.message.choose}
        onClick={() => beginSelection(message.id)}
      />
      <MenuItem
        Icon={Info}
        label={t.common.details}
        onClick={() => onOpen({ kind: 'details', message })}
      />
    </>
  );
}

/** Items that pass the file to other programs. */
function FileItems({ file, messageId }: Pick<AttachmentProps, 'file' | 'messageId'>) {
  const { copyPictureOf, saveFileOf } = useActions();
  const canCopy = useCanCopyPictures();
  const hasFile = useChat(({ files }) => isDownloaded(files.get(file.digest)));
  if (!hasFile) return null;
  return (
    <>
      {canCopy && file.media === 'picture' && (
        <MenuItem
          Icon={Images}
          label={t.files.copyPicture}
          onClick={() => void copyPictureOf(messageId)}
        />
      )}
      <MenuItem
        Icon={ArrowDownToLine}
        label={t.files.saveIt}
        onClick={() => void saveFileOf(messageId)}
      />
    </>
  );
}

function OpenFileItem({ file, messageId }: Pick<AttachmentProps, 'file' | 'messageId'>) {
  const { openFileOf } = useActions();
  const { opensFiles } = useCapabilities();
  const hasFile = useChat(({ files }) => isDownloaded(files.get(file.digest)));
  if (!hasFile || !opensFiles || !canBeOpened(file.name)) return null;
  return (
    <MenuItem
      Icon={ExternalLink}
      label={t.files.openIt}
      onClick={() => void openFileOf(messageId)}
    />
  );
}
