/**
 * One banner at a time. A component that has something to say mounts a {@link Banner}, and the window shows the one that is
 * first in {@link PRIORITY}. Notices stand below the header, and offers above the composer.
 */
import { type LucideIcon, TriangleAlert } from 'lucide-react';
import { type ReactNode, useLayoutEffect } from 'react';
import { create } from 'zustand';

/** Most urgent first. Questions precede the lasting states, which would hide them for days. */
const PRIORITY = [
  // Another person, or the user, is waiting for a response.
  'invite-request',
  'error',
  'install-steps',
  // Faults.
  'damage',
  'restore-refused',
  'stopped',
  'forked',
  // Questions and news.
  'turned-away',
  'chat-invitation',
  'turn',
  'long-history',
  // Lasting states.
  'lost-vote',
  'old-copy',
  'storage',
  'paste-link',
  'update',
  'no-connection',
  'expired-mail',
  // Offers. An iPhone notifies only from the Home Screen.
  'iphone-icon',
  'notifications',
  'install',
  'mailbox',
  'file-servers',
  'always-on',
  'recovery',
] as const;

interface Claim {
  readonly kind: (typeof PRIORITY)[number];
}

/** The mounted banners. A store and not a context, because a browser's page has banners outside the app. */
const useClaims = create<{ readonly claims: readonly Claim[] }>(() => ({ claims: [] }));

/** Renders its children unless a more urgent banner is mounted. */
export function Banner({ children, kind }: Claim & { readonly children: ReactNode }) {
  useLayoutEffect(() => {
    const claim = { kind };
    useClaims.setState(({ claims }) => ({ claims: [...claims, claim] }));
    return () =>
      useClaims.setState(({ claims }) => ({ claims: claims.filter((one) => one !== claim) }));
  }, [kind]);
  const isFirst = useClaims(
    ({ claims }) => PRIORITY.find((one) => claims.some((claim) => claim.kind === one)) === kind,
  );
  return isFirst ? children : null;
}

interface NoticeProps extends Claim {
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
