/** An invite's use limit and expiry, as a sentence with inline selects. */
import { useState, type ComponentProps } from 'react';
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { InviteTerms, InviteView } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isAdmin } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { formatSince } from '../../text/dates.ts';
import { Select } from '../../ui/select.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';

/** The choices; 0 means unlimited uses, or no expiry. */
const USES = [1, 10, 50, 0];
const DAYS = [1, 7];

/** “10 people”, “until 25 December”. */
export function describeTerms({ until, uses }: InviteTerms, now: number) {
  return {
    people: t.invite.uses(uses),
    time: until === 0 ? t.invite.forEver : t.invite.until(formatSince(until, now)),
  };
}

/** Shows the remaining uses and the expiry. Changing either creates a new invite; links already shared keep their terms. */
export function TermsLine(props: {
  readonly invite: InviteView;
  readonly onChange: (terms: InviteTerms) => Promise<void>;
}) {
  const { until, used } = props.invite;
  const uses = props.invite.uses === 0 ? 0 : props.invite.uses - used;
  const isPartlyUsed = uses !== 0 && used > 0;
  const [now] = useState(() => Date.now());
  const mayOpen = useChat(({ status }) => isAdmin(status));
  const isOpenToMany = props.invite.asks !== true && props.invite.uses !== 1;

  /** A link for many asks, unless an admin has chosen otherwise. */
  function change(part: Partial<InviteTerms>): void {
    const terms = { until, uses, asks: !isOpenToMany, ...part };
    void props.onChange({ ...terms, asks: terms.asks === true && terms.uses !== 1 });
  }

  return (
    <p className="invite-terms">
      <RichSentence
        of={t.invite.terms(
          <Choice
            label={t.invite.people}
            chosen={uses}
            choices={USES}
            describe={(count) =>
              isPartlyUsed && count === uses ? t.invite.usesLeft(count) : t.invite.uses(count)
            }
            onChoose={(chosen) => change({ uses: chosen })}
          />,
          <Choice
            label={t.invite.time}
            chosen={until}
            choices={[...DAYS.map((days) => now + days * DAY_MS), 0]}
            describe={(time) => describeTerms({ until: time, uses }, now).time}
            onChoose={(chosen) => change({ until: chosen })}
          />,
        )}
      />{' '}
      {mayOpen && props.invite.uses !== 1 && (
        <Choice
          label={t.invite.entry}
          chosen={Number(isOpenToMany)}
          choices={[0, 1]}
          describe={(isOpen) => (isOpen === 1 ? t.invite.withoutAsking : t.invite.asking)}
          onChoose={(isOpen) => change({ asks: isOpen === 0 })}
        />
      )}
    </p>
  );
}

/** An inline select. The current value is listed even if it is not one of the presets. */
function Choice(props: ComponentProps<typeof Select<number>>) {
  const { chosen, choices: offered, describe } = props;
  const words = describe(chosen);
  // Two times on the same day have the same label, so list only one.
  const others = offered.filter((choice) => describe(choice) !== words);
  const isOffered = others.length < offered.length;
  const all = isOffered
    ? offered.map((choice) => (others.includes(choice) ? choice : chosen))
    : [chosen, ...offered];
  return <Select {...props} isInSentence choices={all} />;
}
