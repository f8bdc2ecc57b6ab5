/** The user's groups that one person is in: to tick where the user may act, and named where only others may. */
import { useCallback } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonInGroup, StandingView } from '../../../shared/ipc/people.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions } from '../../store/store-context.tsx';
import { Section } from '../../ui/section.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { placeKeyOf, useGroupNames } from './use-contacts.ts';
import './standings.css';

/** Null while loading. */
export function useStandings({ group, who }: PersonInGroup): readonly StandingView[] | null {
  const { getStandings } = useActions();
  return useAsyncValue(useCallback(() => getStandings({ group, who }), [getStandings, group, who]));
}

export function StandingList(props: {
  readonly title: string;
  readonly standings: readonly StandingView[];
  readonly isTicked: (standing: StandingView) => boolean;
  readonly onTick: (standing: StandingView, isTicked: boolean) => void;
  /** What else the user has to know about a group. */
  readonly notesOn?: (standing: StandingView) => readonly string[];
}) {
  const { isTicked, notesOn, onTick, standings } = props;
  const nameOf = useGroupNames();
  const isCovered = ({ reach }: StandingView): number => Number(reach === 'covered');
  return (
    <Section title={props.title}>
      {standings
        .toSorted((a, b) => isCovered(b) - isCovered(a))
        .map((standing) => {
          const { admins, group, name, reach } = standing;
          const { as, onlyAdmin, otherAdmins } = t.contacts.standing;
          const obstacle = reach === 'only-admin' ? onlyAdmin(name) : otherAdmins(name, admins);
          const notes = [
            ...(reach === 'covered' ? [] : [obstacle]),
            ...(notesOn?.(standing) ?? []),
          ];
          return (
            <div key={placeKeyOf(standing)} className="standing" data-reach={reach}>
              <ToggleField
                label={as(nameOf(group), name)}
                {...(notes.length > 0 && { hint: notes.join(' ') })}
                checked={reach === 'covered' && isTicked(standing)}
                disabled={reach !== 'covered'}
                onChange={(checked) => onTick(standing, checked)}
              />
            </div>
          );
        })}
    </Section>
  );
}
