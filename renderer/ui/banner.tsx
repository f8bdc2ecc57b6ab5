/**
 * Shows one banner at a time. Any component may mount a {@link Banner}, and only the mounted banner that is first in {@link PRIORITY} is
 * rendered. Notices appear below the header, and offers above the composer.
 */
import { type LucideIcon, TriangleAlert } from 'lucide-react';
import { type ReactNode, useLayoutEffect } from 'react';
import { create } from 'zustand';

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
  'stopped',
  'forked',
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
  // Offers. `iphone-icon` precedes `notifications`, because an iPhone shows notifications only for a Home Screen app.
  'club-name',
  'iphone-icon',
  'notifications',
  'install',
  'file-servers',
  'always-on',
  'sole-admin',
  'recovery',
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

/** Renders its children unless a more urgent banner is mounted. */
export function Banner({ children, kind }: MountedBanner & { readonly children: ReactNode }) {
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
  return isFirst ? children : null;
}

interface NoticeProps extends MountedBanner {
  readonly Icon?: LucideIcon;
  readonly className?: string;
  readonly role?: 'alert' | 'status';
  readonly children: ReactNode;
}

/** A banner below the header: an icon, by default a warning sign, before a text and its buttons. */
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
