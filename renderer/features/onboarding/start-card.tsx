/**
 * The start card: asks whether to join or create a group, then shows the fields for that mode. The
 * card decides which fields and errors to show; the main process decides whether an attempt succeeds.
 */
import { LoaderCircle } from 'lucide-react';
import {
  type ComponentProps,
  type FormEvent,
  lazy,
  type ReactNode,
  type RefObject,
  useEffect,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../../shared/i18n/texts.ts';
import type { FormError, StartForm, StartView } from '../../../shared/ipc/contract.ts';
import { meansInvalidInvite } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';
import { NearbyGroups } from '../invite/nearby.tsx';
import { AdvancedFields } from './advanced-fields.tsx';
import { InvitationField, LocalPageHint, ReachHint, useParsedInvite } from './invitation-field.tsx';
import { InvitedHead } from './invited-head.tsx';
import { MovedClubQuestion, PasskeyDoor, RestoreOffer } from './restore-offer.tsx';
import { StartChoice } from './start-choice.tsx';
import {
  bindField,
  defaultStartForm,
  type FieldsProps,
  parseJoinForm,
  parseStartForm,
  type StartFormValues,
  type StartMode,
} from './start-form.ts';
import { PrivacyHint } from '../invite/privacy-hint.tsx';
import { MoveOffer } from './move-offer.tsx';
import '../shell/start-card.css';

const StartPeople = lazy(async () => ({
  default: (await import('../contacts/start-people.tsx')).StartPeople,
}));

interface StartCardProps {
  readonly start: StartView;
  /** The form's values, preserved across attempts. */
  readonly typed: Partial<StartFormValues>;
  readonly onType: (typed: Partial<StartFormValues>) => void;
}

/** Placeholder examples. */
const ADDRESS = '192.168.1.20:6001';
const CODE = 'K7QF-M2XA-9RTBC';

const START_MODES: readonly StartMode[] = ['invite', 'address', 'start'];

/** Shown when no group is selected. */
export function StartCard(props: StartCardProps) {
  const { onType, start, typed } = props;
  const { discovers, listens, relays } = useCapabilities();
  const form = useForm(start, typed);
  const { mode } = form;
  const attempt = useAttempt(start.error);
  const { error } = attempt;
  const parsed = useParsedInvite(mode === 'invite' ? form.inviteLink.trim() : '');
  const invite = parsed?.ok === true ? parsed.value : null;
  const [revealedInvite, setRevealedInvite] = useState('');
  const isUntouched =
    start.inviteLink !== '' &&
    form.inviteLink === start.inviteLink &&
    revealedInvite !== start.inviteLink;
  const isPrefilled =
    mode === 'invite' && isUntouched && parsed?.ok !== false && error?.field !== 'inviteLink';
  const head = headOf(start, mode, isPrefilled);
  const groupName = sanitizeLine(invite?.groupName ?? '');
  const [isNewcomer, setNewcomer] = useState(false);
  const asksIfMember = invite?.isMovedClub === true && invite.existingGroup === null && !isNewcomer;
  const isSummaryInHeading =
    isPrefilled && !listens && groupName !== '' && invite?.existingGroup === null;
  const tickedCount = tickedIn(form).length;
  const root = useCardFocus(`${mode} ${isPrefilled} ${asksIfMember}`, error);

  const fields: FieldsProps = {
    form,
    change: (part) => {
      onType({ ...typed, mode, ...part });
      attempt.clearError();
    },
    errorAt: (field) =>
      error !== null && error.field === field ? (
        <ErrorText error={error} onPort={(port) => fields.change({ port: String(port) })} />
      ) : undefined,
  };

  return (
    <main className="start" ref={root}>
      <div className="start-card">
        {isSummaryInHeading || asksIfMember ? (
          <InvitedHead invite={invite} />
        ) : (
          <StartHead {...head} />
        )}
        {error !== null && error.field === null && (
          <div className="field-error" role="alert">
            {error.message}
          </div>
        )}
        {invite?.newServer !== undefined && (
          <MoveOffer link={form.inviteLink.trim()} server={invite.newServer} />
        )}
        {asksIfMember && <MovedClubQuestion onNew={() => setNewcomer(true)} />}
        {mode === null && <StartChoice {...fields} onRefuse={attempt.refuse} />}
        {mode !== null && !asksIfMember && (
          <form className="start-form" noValidate onSubmit={(event) => attempt.submit(event, form)}>
            {mode === 'invite' && !isPrefilled && discovers && (
              <NearbyGroups name={form.name} onRefuse={attempt.refuse} />
            )}
            <ModeFields
              {...fields}
              parsed={parsed}
              isPrefilled={isPrefilled}
              isSummaryInHeading={isSummaryInHeading}
            />
            {offersRestore(error) && <RestoreOffer />}
            {listens && invite && <ReachHint invite={invite} />}
            {!listens && relays === 'any' && invite?.usesMailbox === true && (
              // A page uses no DHT.
              <ReachHint invite={{ ...invite, seeds: [] }} />
            )}
            {mode === 'address' && <PrivacyHint words={t.nearby.elsewhere} />}
            <SubmitButton
              busy={attempt.busy}
              mode={mode}
              groupName={groupName}
              tickedCount={tickedCount}
            />
            {!listens && invite && <LocalPageHint link={form.inviteLink.trim()} invite={invite} />}
            {/* With people ticked, the group gets the network settings of one that they are in. */}
            {listens && (
              <div className="start-optional" data-unused={tickedCount > 0}>
                <AdvancedFields {...fields} version={start.version} />
              </div>
            )}
          </form>
        )}
        <PasskeyDoor />
      </div>
      {!(asksIfMember && isPrefilled) && (
        <OtherModes
          mode={mode}
          onChoose={(other) => fields.change({ mode: other })}
          onAnother={isPrefilled ? () => setRevealedInvite(start.inviteLink) : null}
        />
      )}
    </main>
  );
}

/** The form's values. A host that cannot start a group offers only joining by invite. */
function useForm(start: StartView, typed: Partial<StartFormValues>): StartFormValues {
  const isInGroup = useChat((state) => state.app.groups.length > 0);
  const form = { ...defaultStartForm(start, isInGroup), ...typed };
  return useCapabilities().startsGroups ? form : { ...form, mode: 'invite' };
}

function tickedIn({ mode, people = [] }: StartFormValues): NonNullable<StartFormValues['people']> {
  return mode === 'start' ? people : [];
}

/** A returning member may have tried an old invite. The error of a refused request has its own next step. */
function offersRestore(error: FormError | null): boolean {
  return error !== null && error.field !== 'seed' && meansInvalidInvite(error.code);
}

/** The card's heading. */
function headOf({ isFromClipboard }: StartView, mode: StartMode | null, isPrefilled: boolean) {
  const { title, body } = t.start[isPrefilled ? 'invited' : (mode ?? 'first')];
  return { title, body: isPrefilled && isFromClipboard ? t.invitation.copied : body };
}

function StartHead({ title, body }: ReturnType<typeof headOf>) {
  return (
    <header className="start-head">
      <span className="mark" aria-hidden />
      <h1>{title}</h1>
      <p>{body}</p>
    </header>
  );
}

/** `groupName` is that of the invite, or empty. */
function SubmitButton(props: {
  readonly busy: boolean;
  readonly mode: StartMode;
  readonly groupName: string;
  readonly tickedCount: number;
}) {
  const { busy, groupName, mode, tickedCount } = props;
  const label =
    groupName === ''
      ? [tickedCount > 0 ? t.contacts.startWith(tickedCount) : t.start[mode].button]
      : t.invitation.join(<bdi className="truncate">{groupName}</bdi>);
  return (
    <Button look="primary" className="start-go" type="submit" disabled={busy}>
      {busy && <LoaderCircle className="spinner" size={16} aria-hidden />}
      <span className="start-words">
        <RichSentence of={label} />
      </span>
    </Button>
  );
}

function ModeFields(fields: ComponentProps<typeof InvitationField>) {
  const { change, form } = fields;
  const isInGroup = useChat(({ app }) => app.groups.length > 0);
  return (
    <>
      {form.mode === 'start' && (
        <Field
          label={t.start.groupName}
          placeholder={t.start.groupNameExample}
          {...bindField(fields, 'groupName')}
        />
      )}
      {form.mode === 'invite' && <InvitationField {...fields} />}
      {form.mode === 'address' && (
        <Field
          label={t.start.memberAddress}
          mono
          placeholder={ADDRESS}
          {...bindField(fields, 'seed')}
        />
      )}
      {form.mode === 'start' && isInGroup ? (
        <KnownNameField {...fields} />
      ) : (
        <Field label={t.start.name} {...bindField(fields, 'name')} />
      )}
      {form.mode === 'address' && <CodeField {...fields} />}
      {form.mode === 'start' && isInGroup && (
        <div className="field">
          <span className="field-label">{t.contacts.tickOrWrite}</span>
          <div className="start-people">
            <OnDemand>
              <StartPeople ticked={tickedIn(form)} onChange={(people) => change({ people })} />
            </OnDemand>
          </div>
        </div>
      )}
    </>
  );
}

/** The first screen links to the other modes. A form that was chosen there only leads back. */
function OtherModes(props: {
  readonly mode: StartMode | null;
  readonly onChoose: (mode: StartMode | null) => void;
  /** Reveals the invite link field; null if it is already visible. */
  readonly onAnother: (() => void) | null;
}) {
  const { openDialog, openLab } = useActions();
  const { host, inspects, listens, startsGroups } = useCapabilities();
  const isPossible = { invite: true, start: startsGroups, address: listens };
  // With a prefilled invite, the card links neither to joining by address nor to the lab.
  const isInvited = props.onAnother !== null;
  const first = useChat(({ app }) => (app.groups.length > 0 ? 'start' : null));
  if (startsGroups && !isInvited && props.mode !== first)
    return (
      <nav className="start-doors" aria-label={t.start.otherWays}>
        <ModeLink onClick={() => props.onChoose(first)}>{t.touch.back}</ModeLink>
      </nav>
    );
  const isShown = (other: StartMode): boolean =>
    isPossible[other] &&
    other !== props.mode &&
    props.mode !== null &&
    !(other === 'address' && isInvited);
  return (
    <nav className="start-doors" aria-label={t.start.otherWays}>
      {props.onAnother !== null && (
        <ModeLink onClick={props.onAnother}>{t.invitation.another}</ModeLink>
      )}
      {START_MODES.filter(isShown).map((other) => (
        <ModeLink key={other} onClick={() => props.onChoose(other)}>
          {t.start[other].door}
        </ModeLink>
      ))}
      {!isInvited && (
        <ModeLink onClick={() => openDialog({ kind: 'link-device' })}>
          {t.devices.request.door}
        </ModeLink>
      )}
      {/* Offer the recovery file in a browser, because a member sees this card after the browser has erased its storage. */}
      {!isInvited && !listens && (
        <ModeLink onClick={() => openDialog({ kind: 'restore' })}>
          {t.recovery.restore.door}
        </ModeLink>
      )}
      {(!isInvited || host !== 'desktop') && (
        <ModeLink onClick={() => openDialog({ kind: 'restore-backup' })}>
          {t.backup.restore.title}
        </ModeLink>
      )}
      {!isInvited && inspects && (
        <ModeLink title={t.inspector.tryItHint} onClick={() => void openLab()}>
          {t.inspector.tryIt}
        </ModeLink>
      )}
    </nav>
  );
}

function ModeLink(props: ComponentProps<'button'>) {
  return <Button look="quiet" className="start-door" {...props} />;
}

/** Behind a button, because an address is enough. */
function CodeField(fields: FieldsProps) {
  const code = bindField(fields, 'code');
  return (
    <Folded label={t.start.haveCode} isNeeded={code.value !== '' || code.error !== undefined}>
      <Field label={t.start.code} mono placeholder={CODE} hint={t.start.codeHint} {...code} />
    </Folded>
  );
}

/** A user who is in a group has told their name already. */
function KnownNameField(fields: FieldsProps) {
  const name = bindField(fields, 'name');
  const isNeeded = name.value === '' || name.error !== undefined;
  return (
    <Folded label={t.start.otherName(sanitizeLine(name.value))} isNeeded={isNeeded}>
      <Field label={t.start.name} {...name} />
    </Folded>
  );
}

/** A field behind a button. Once shown, it stays. */
function Folded(props: {
  readonly label: string;
  readonly isNeeded: boolean;
  readonly children: ReactNode;
}) {
  const [isShown, setShown] = useState(props.isNeeded);
  if (props.isNeeded && !isShown) setShown(true);
  const root = useRef<HTMLDivElement>(null);
  const show = (): void => {
    flushSync(() => setShown(true));
    root.current?.querySelector('input')?.focus();
  };
  return (
    <div ref={root}>
      {isShown ? (
        props.children
      ) : (
        <Button look="link" onClick={show}>
          {props.label}
        </Button>
      )}
    </div>
  );
}

/** Focuses the first empty field, or the field with an error. `fields` identifies the current set of fields. */
function useCardFocus(fields: string, error: FormError | null): RefObject<HTMLElement | null> {
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    const all = [
      ...(root.current?.querySelectorAll<HTMLInputElement>('input:not(.contacts *)') ?? []),
    ];
    const inputs = all.filter((input) => input.closest('[hidden]') === null);
    const first = inputs.find(({ value }) => value === '') ?? inputs[0];
    first?.focus();
    // Select the default value, so that typing replaces it.
    first?.select();
  }, [fields]);
  useEffect(() => {
    if (error === null) return;
    const wrong = root.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    wrong?.focus();
    // Scroll to the input's parent, because the error is displayed below the input.
    wrong?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [error]);
  return root;
}

/** The attempt under way and the error of the last one. */
function useAttempt(fromMain: FormError | null) {
  const { joinGroup, startGroup, startGroupWith } = useActions();
  const [error, setError] = useState<FormError | null>(fromMain);
  const [busy, setBusy] = useState(false);

  useEffect(() => setError(fromMain), [fromMain]);
  async function settle(answer: Promise<Result<null, FormError>>): Promise<void> {
    setBusy(true);
    setError(null);
    const result = await answer;
    setBusy(false);
    if (!result.ok) setError(result.error);
  }

  async function start(values: StartForm, form: StartFormValues): Promise<Result<null, FormError>> {
    const people = tickedIn(form);
    if (people.length === 0) return startGroup(values);
    const { groupName, name } = values;
    const started = await startGroupWith({ groupName, name, people, succeeds: form.succeeds });
    return started.ok ? started : err({ ...started.error, field: null });
  }

  function submit(event: FormEvent, form: StartFormValues): void {
    event.preventDefault();
    if (form.mode === 'start') {
      const read = parseStartForm(form);
      if (read.ok) void settle(start(read.value, form));
      else setError(read.error);
    } else {
      const read = parseJoinForm(form);
      if (read.ok) void settle(joinGroup(read.value));
      else setError(read.error);
    }
  }

  return { error, busy, submit, refuse: setError, clearError: () => setError(null) };
}

function ErrorText(props: { readonly error: FormError; readonly onPort: (port: number) => void }) {
  const { freePort, message } = props.error;
  return (
    <>
      <span>{message}</span>
      {freePort !== undefined && (
        <Button look="link" onClick={() => props.onPort(freePort)}>
          {t.start.takePort(freePort)}
        </Button>
      )}
    </>
  );
}
