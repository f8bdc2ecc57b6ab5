/** What the group's health adds to the header: an election, a catch-up, or why messages wait. */
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupHealth } from '../../store/group-health.ts';

/** Whether the health has a headline other than the header's count of members. */
export function hasHeadline({ headline, label, progress }: GroupHealth): boolean {
  return headline !== label || progress !== null;
}

export function HealthBox(props: {
  readonly health: GroupHealth;
  /** Shown after the health. */
  readonly note?: string;
  /** Shown above the health. */
  readonly children?: ReactNode;
}) {
  const { children, health, note } = props;
  const { progress } = health;
  // An alarm's banner has its headline, detail and remedy.
  const isAlarm = health.tone === 'alarm';
  return (
    <div className="situation" data-tone={health.tone}>
      {children}
      <p role="status">
        {hasHeadline(health) && <strong>{isAlarm ? health.label : health.headline}</strong>}{' '}
        {!isAlarm && health.detail} {note}
      </p>
      {progress !== null && (
        <progress
          aria-label={t.conversation.earlierLoading(0)}
          value={progress.at}
          max={progress.target}
        />
      )}
    </div>
  );
}
