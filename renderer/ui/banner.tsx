/**
 * Shows one banner at a time. Any component may mount a {@link Banner}, and only the mounted banner that is first in {@link PRIORITY} is
 * rendered. It appears in the {@link BannerPlace}, or on a screen without one where it is mounted, which is at the top.
 */
import { type LucideIcon, TriangleAlert } from 'lucide-react';
import { createContext, type ReactNode, use, useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import { create } from 'zustand';
import './banner.css';

/** Banner kinds, most urgent first. Questions precede lasting states, because such a state could otherwise hide a question for days. */
const PRIORITY = [
  // Another person, or the user, is waiting for a response.
  'invite-request',
  'error',
  'install-steps',
  // Faults.
  'overdue',
  'damage',
  'unsaved',
  'restore-refused',
  'failed-jobs',
  'stopped',
  'forked',
  'unconfirmed',
  'conflict',
  // Questions and news.
  'applicants',
  'lost-device',
  'group-invitation',
  'turned-away',
  'chat-invitation',
  'turn',
  'long-history',
  'consent',
  'reach',
  'uninformed',
  // Lasting states.
  'outdated',
  'club-server',
  'lost-vote',
  'old-copy',
  'storage',
  'paste-link',
  'update',
  'no-connection',
  'admitting',
  'expired-mail',
  // Offers of protection from a loss.
  'sole-admin',
  'recovery',
  // Other offers. `iphone-icon` precedes `notifications`, because an iPhone shows notifications only for a Home Screen app.
  'club-name',
  'iphone-icon',
  'notifications',
  'install',
  'file-servers',
  'always-on',
  // It may last for weeks, and must hide nothing else.
  'leaving',
] as const;

interface MountedBanner {
  readonly kind: (typeof PRIORITY)[number];
}

/** The mounted banners. This is a store instead of a React context, because the browser peer mounts banners outside `App`. */
const useMountedBanners = create<{ readonly banners: readonly MountedBanner[] }>(() => ({
  banners: [],
}));

const usePlace = create<{ readonly element: HTMLElement | null }>(() => ({ element: null }));
const IsInPlace = createContext(false);

function setPlace(element: HTMLElement | null): void {
  usePlace.setState({ element });
}

export function useBannerPlace(): HTMLElement | null {
  return usePlace(({ element }) => element);
}

/**
 * The strip above a conversation. Mount it just before the composer, from which the keyboard then reaches it in one step. While it
 * `isCovered`, it attracts no banner that is mounted elsewhere.
 */
export function BannerPlace(props: { readonly isCovered: boolean; readonly children: ReactNode }) {
  return (
    <div ref={props.isCovered ? undefined : setPlace} className="banners">
      <IsInPlace value>{props.children}</IsInPlace>
    </div>
  );
}

interface BannerProps extends MountedBanner {
  /** A modal dialog to render in, since everything outside it is inert. */
  readonly dialog?: HTMLElement | null;
  readonly children: ReactNode;
}

/** Renders its children unless a more urgent banner is mounted. */
export function Banner({ children, dialog, kind }: BannerProps) {
  const place = useBannerPlace();
  const isInPlace = use(IsInPlace);
  useLayoutEffect(() => {
    const banner = { kind };
    useMountedBanners.setState(({ banners }) => ({ banners: [...banners, banner] }));
    return () =>
      useMountedBanners.setState(({ banners }) => ({
        banners: banners.filter((other) => other !== banner),
      }));
  }, [kind]);
  const isFirst = useMountedBanners(
    ({ banners }) =>
      PRIORITY.find((candidate) => banners.some((banner) => banner.kind === candidate)) === kind,
  );
  if (!isFirst) return null;
  const parent = dialog ?? (isInPlace ? null : place);
  return parent === null ? children : createPortal(children, parent);
}

interface NoticeProps extends MountedBanner {
  readonly Icon?: LucideIcon;
  readonly className?: string;
  readonly role?: 'alert' | 'status';
  readonly children: ReactNode;
}

/** The usual banner: an icon, by default a warning sign, before a text and its buttons. */
export function NoticeBanner({ Icon = TriangleAlert, className, ...props }: NoticeProps) {
  return (
    <Banner kind={props.kind}>
      <div className={className === undefined ? 'notice' : `notice ${className}`} role={props.role}>
        <Icon size={16} aria-hidden />
        {props.children}
      </div>
    </Banner>
  );
}
