/** An admin confirms that a person's devices are lost, in the groups that she ticks. With `heir`, that newcomer takes the person's place. */
import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonInGroup, StandingView } from '../../../shared/ipc/people.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { StandingList, useStandings } from '../contacts/standings.tsx';
import { placeKeyOf, placeOf, useGroupNames } from '../contacts/use-contacts.ts';
import './lost-devices.css';

export function LockOutDialog(props: {
  readonly person: PersonInGroup;
  readonly name: string;
  readonly heir?: PersonInGroup;
  /** The member by whose word the device is lost. */
  readonly reporter?: string;
  /** Shown below the groups. */
  readonly children?: ReactNode;
  readonly onClose: () => void;
}) {
  const { heir = null, name, onClose, reporter } = props;
  const { lockOut } = useActions();
  const { isBusy, problem, run } = useCommand();
  const standings = useStandings(props.person);
  const nameOf = useGroupNames();
  const [unticked, setUnticked] = useState<readonly string[]>([]);
  const [passesRights, setPassesRights] = useState(false);
  const isTicked = (standing: StandingView): boolean =>
    standing.reach === 'covered' && !unticked.includes(placeKeyOf(standing));
  const ticked = (standings ?? []).filter(isTicked);
  const adminIn = heir === null ? [] : ticked.filter(({ isAdmin }) => isAdmin);
  const { lost } = t.contacts;
  const texts = heir === null ? lost.lockOut : lost.comeBack;

  function notesOn(standing: StandingView): readonly string[] {
    const { appointed, invited, isVoteNeeded, reach } = standing;
    if (!isTicked(standing) && standing.isLockedOut) return [lost.readsNoMore];
    // Without a ticked group nothing is sent.
    if (!isTicked(standing))
      return [lost.readsOn, ...(reach === 'other-admins' && ticked.length > 0 ? [lost.told] : [])];
    return [
      standing.isUncertain === true && lost.uncertain(name),
      isVoteNeeded && lost.voteNeeded(standing.name),
      invited.length > 0 && lost.invited(standing.name, invited),
      appointed.length > 0 && lost.appointed(standing.name, appointed),
    ].filter((note) => note !== false);
  }

  function confirm(): void {
    if (ticked.length === 0) return;
    const people = ticked.map(placeOf);
    void run(
      () => lockOut({ people, heir, passesRights: passesRights && adminIn.length > 0 }),
      onClose,
    );
  }

  return (
    <Dialog title={lost.title(name)} onClose={onClose}>
      {reporter !== undefined && <p className="dialog-note">{lost.onlyWord(reporter, name)}</p>}
      <p>
        {lost.effect(name)} {texts.outlook(name)}
      </p>
      {standings !== null && (
        <StandingList
          title={lost.groups}
          standings={standings}
          isTicked={isTicked}
          onTick={(standing, isOn) => {
            const others = unticked.filter((key) => key !== placeKeyOf(standing));
            setUnticked(isOn ? others : [...others, placeKeyOf(standing)]);
          }}
          notesOn={notesOn}
        />
      )}
      <p className="field-hint">{t.contacts.standing.further(name)}</p>
      {props.children}
      {adminIn.length > 0 && (
        <ToggleField
          label={lost.comeBack.passRights(adminIn.map(({ group }) => nameOf(group)))}
          checked={passesRights}
          onChange={setPassesRights}
        />
      )}
      <FieldError message={problem} />
      <div className="dialog-actions">
        <Button onClick={onClose}>{t.common.cancel}</Button>
        <Button look="alarm" aria-disabled={isBusy || ticked.length === 0} onClick={confirm}>
          {texts.confirm}
        </Button>
      </div>
    </Dialog>
  );
}
