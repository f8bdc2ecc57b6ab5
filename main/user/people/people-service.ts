/** People across the user's groups (README.md): answers the window's requests, reads the notes, and reconciles after every change. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PeopleView } from '../../../shared/ipc/people.ts';
import type { Args, Handlers, PEOPLE_REQUESTS, ResponseTo } from '../../../shared/ipc/requests.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { isCurrentMember, type PeerError } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { must } from '../../../shared/util/assert.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { InvitationThrottle } from '../../groups/invitation-throttle.ts';
import { notReady } from '../../groups/error-text.ts';
import {
  type ActiveMembership,
  afterRestarts,
  allActiveMemberships,
} from '../common/active-membership.ts';
import { NoteBus, type ParsedNote } from '../common/note-bus.ts';
import { Reconciler } from '../common/reconciler.ts';
import type { Contact } from '../common/through-carrier.ts';
import { AddressBook, type LinkedContacts, personViewOf, placeOf } from '../common/address-book.ts';
import { rowsOfPeopleNote } from '../../groups/synced/old-formats.ts';
import { type Attempt, attemptOf, DONE, resultOf, WAITING } from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { addingStateOf, contactViewsOf } from './contact-views.ts';
import { publishDeviceProofs } from './device-proofs.ts';
import {
  dismissWarning,
  lockOut,
  lostWarningsOf,
  removePeople,
  standingViewsOf,
  withLostReport,
} from './lost-devices.ts';
import {
  carriesProfile,
  isStillMember,
  type PeopleContext,
  type PeopleServiceDeps,
} from './people-context.ts';
import { type PeopleNote, peopleNote } from './people-note.ts';
import { PeopleStore } from './people-store.ts';
import { ProfileKeeper } from './profile-keeper.ts';
import {
  accept,
  closeSettled,
  joinInvited,
  markAnswered,
  offersOf,
  offerViewOf,
  shownOffer,
  subjectOf,
  withInvitation,
  writeClaim,
} from './received-invitations.ts';
import {
  addInvitation,
  advanceInvitation,
  attemptInvitations,
  sentViewsOf,
  takeBack,
} from './sent-invitations.ts';
import { drainSucceeded } from './succeeded-groups.ts';
import { beginJobs, type PeopleJob, workOn } from './people-jobs.ts';

type ServiceJob = JobOf<'acceptance' | 'claim' | 'invitation' | 'renaming'> | PeopleJob;
type Outcome = Result<null, PeerError>;

export class PeopleService implements Handlers<typeof PEOPLE_REQUESTS> {
  readonly profile: ProfileKeeper;
  /** Reconcile when a group has been opened or removed, or its members or the blocks have changed. */
  readonly reconciler: Reconciler;
  readonly #deps: PeopleServiceDeps;
  readonly #store: PeopleStore;
  readonly #notes: NoteBus<PeopleNote>;
  readonly #pushes = new InvitationThrottle();
  #view: PeopleView = { invitations: [], sent: [], warnings: [] };

  constructor(deps: PeopleServiceDeps) {
    const store = (this.#store = new PeopleStore(deps));
    this.#deps = deps;
    this.profile = new ProfileKeeper(deps);
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcileNow(),
      hasTaskTimeout: true,
      onBusyChanged: () => deps.manager.notifyChanged(),
    });
    this.#notes = new NoteBus({
      channel: 'people',
      schema: peopleNote,
      cursorOf: ({ origin }) => store.inboxOf(origin),
      onRead: ({ origin }, cursor) => store.changeInbox(origin, cursor),
      handle: (carrier, note) => this.#onNote(carrier, note),
      onLiveNote: () => this.reconciler.reconcile(),
      store: deps.settingsStore.store,
    });
    deps.settingsStore.synced.onReceived(() => this.reconciler.reconcile());
    for (const { invitations } of store.inboxes.values())
      for (const { id } of invitations) deps.notifier.knownInvitations.add(id);
  }

  get view(): PeopleView {
    return this.#view;
  }

  /** The name that the settings show; undefined if there is none. */
  get ownName(): string | undefined {
    return this.profile.shownName(this.#context()) || undefined;
  }

  getProfile(): Promise<ResponseTo<'getProfile'>> {
    return this.profile.view(this.#context());
  }

  setProfileName({ name }: Args<'setProfileName'>): Promise<Outcome> {
    return this.#command((context) => this.profile.setName(context, name));
  }

  setProfilePicture({ bytes }: Args<'setProfilePicture'>): Promise<Outcome> {
    return this.#command((context) => this.profile.setPicture(context, bytes));
  }

  setNameInGroup({ group, name }: Args<'setNameInGroup'>): Promise<Outcome> {
    return this.#command(async ({ jobs, memberships }) => {
      if (!memberships.some(({ session }) => session.ref === group))
        return notReady(t.errors.notOpen);
      const alongside = (): void => {
        for (const earlier of jobs.of('renaming')) if (earlier.ref === group) jobs.cancel(earlier);
      };
      const begun = await jobs.begin([{ kind: 'renaming', ref: group, name }], { alongside });
      const outcome = begun.ok ? resultOf(must(begun.value[0], 'each job has an attempt')) : begun;
      return outcome.ok ? ok(null) : outcome;
    });
  }

  getContacts({ to }: Args<'getContacts'>): ResponseTo<'getContacts'> {
    const context = this.#context();
    const target = context.book.groups.find(({ session }) => session.ref === to) ?? null;
    return contactViewsOf(context, target);
  }

  addPeople({ group, people }: Args<'addPeople'>): Promise<Outcome> {
    return this.#command(async (context) => {
      const target = context.book.groups.find(({ session }) => session.ref === group);
      if (target === undefined) return notReady(t.errors.notOpen);
      const contacts = addressees(context, people, target);
      if (!contacts.ok) return contacts;
      const saved = await context.settingsStore.store.transactDurably(() => {
        for (const contact of contacts.value) addInvitation(context, target, contact);
      });
      if (!saved.ok) return saved;
      await attemptInvitations(context);
      return ok(null);
    });
  }

  startGroupWith({
    groupName,
    name = this.ownName,
    people,
    succeeds: former = '',
  }: Args<'startGroupWith'>): Promise<Outcome> {
    return this.#command(async (context) => {
      const contacts = addressees(context, people, null);
      if (!contacts.ok) return contacts;
      const carrier = bestCarrierFor(contacts.value);
      if (carrier === undefined) return notReady(t.errors.notPossible);
      const ref = context.settingsStore.newRef();
      const invited = contacts.value.map(({ carrier: { origin }, person }) => ({
        group: origin,
        person,
      }));
      const succeeds = context.settingsStore.group(former)?.origin;
      const founding = { ref, groupName, name, group: carrier.origin, people: invited, succeeds };
      const begun = await beginJobs(context, [{ kind: 'founding', ...founding }]);
      if (!begun.ok) return begun;
      context.windows.show(ref);
      return ok(null);
    });
  }

  withdrawInvitation({ id }: Args<'withdrawInvitation'>): Promise<Outcome> {
    return this.#command(async (context) => {
      const sent = this.#store.sentWith(id);
      if (sent === undefined) return notReady(t.direct.isGone);
      const saved = await context.settingsStore.store.transactDurably(() =>
        takeBack(context, sent),
      );
      if (!saved.ok) return saved;
      await attemptInvitations(context);
      return ok(null);
    });
  }

  answerGroupInvitation({ answer, id }: Args<'answerGroupInvitation'>): Promise<Outcome> {
    return this.#command(async (context) => {
      const offer = shownOffer(context, id);
      if (offer === null) return notReady(t.direct.isGone);
      if (answer === 'ignore')
        return context.settingsStore.store.transact(() => {
          for (const one of offersOf(context))
            if (subjectOf(one) === subjectOf(offer)) markAnswered(context, one);
          markAnswered(context, offer);
          return null;
        });
      if (answer === 'block') {
        // The block comes first: it hides the invitation, whereas an answer alone would hide the way to block.
        const blocked = await context.direct.block(placeOf(offer.sender));
        if (blocked.ok) markAnswered(context, offer);
        return blocked;
      }
      const joined = await accept(context, offer);
      if (!joined.ok) return joined;
      if (joined.value !== null && offer.invitations[0].earlier === undefined)
        context.windows.show(joined.value);
      return ok(null);
    });
  }

  async getStandings(place: Args<'getStandings'>): Promise<ResponseTo<'getStandings'>> {
    const { book } = await this.#contextAfterRestarts();
    const contact = book.find(place);
    return contact === null ? [] : standingViewsOf(book, contact);
  }

  removePeople(args: Args<'removePeople'>): Promise<Outcome> {
    return this.#command((context) => removePeople(context, args));
  }

  lockOut(args: Args<'lockOut'>): Promise<Outcome> {
    return this.#command((context) => lockOut(context, args));
  }

  async dismissLostWarning({ id }: Args<'dismissLostWarning'>): Promise<null> {
    await this.#command((context) => dismissWarning(context, id));
    return null;
  }

  async work(job: ServiceJob): Promise<Attempt> {
    const attempt = await this.#takeSteps(this.#context(), job);
    // The window shows an invitation's invite once it is made.
    if (!isDeepEqual(sentViewsOf(this.#context()), this.#view.sent)) this.#updateView();
    return attempt;
  }

  #takeSteps(context: PeopleContext, job: ServiceJob): Promise<Attempt> {
    if (job.kind === 'acceptance') return joinInvited(context, job);
    if (job.kind === 'claim') return writeClaim(context, job);
    if (job.kind === 'invitation') return advanceInvitation(context, job);
    if (job.kind === 'renaming') return this.#rename(context, job);
    return workOn(context, job);
  }

  async #rename(context: PeopleContext, { name, ref }: JobOf<'renaming'>): Promise<Attempt> {
    const membership = context.memberships.find(({ session }) => session.ref === ref);
    if (membership !== undefined)
      return attemptOf(await this.profile.setNameIn(context, membership, name));
    return context.manager.get(ref)?.hasMembershipEnded === false ? WAITING : DONE;
  }

  #context(): PeopleContext {
    const memberships = allActiveMemberships(this.#deps.manager);
    const known = { blocks: this.#deps.direct.blocks, joined: this.#store.head.joined };
    const book = new AddressBook(memberships, known);
    return { ...this.#deps, store: this.#store, pushes: this.#pushes, book, memberships };
  }

  async #contextAfterRestarts(): Promise<PeopleContext> {
    await afterRestarts(this.#deps.manager);
    return this.#context();
  }

  #command<Value>(work: (context: PeopleContext) => Value | Promise<Value>): Promise<Value> {
    return this.reconciler.command(async () => {
      const outcome = await work(await this.#contextAfterRestarts());
      this.#updateView();
      return outcome;
    });
  }

  /** A note counts only while its author is a member. Any member can seal one for this device, so each kind checks who has written it. */
  #onNote(
    carrier: ActiveMembership,
    { author: key, content: note }: ParsedNote<PeopleNote>,
  ): 'done' | 'later' {
    const { origin, status } = carrier;
    const author = status.members.find((member) => member.key === key);
    if (author === undefined) return 'later';
    if (!isCurrentMember(author)) return 'done';
    const [store, inbox] = [this.#store, this.#store.inboxOf(origin)];
    const isOwn = personKeyOf(author) === personKeyOf(status);
    if (note.kind === 'invitation' && !isOwn)
      store.inboxes.set(origin, withInvitation(inbox, carrier, key, note));
    else if (note.kind === 'withdrawal')
      store.closeInvitations(origin, (one) => one.id === note.id && one.author === key);
    else if (note.kind === 'lost')
      store.inboxes.set(origin, withLostReport(inbox, key, note.devices));
    else if (
      note.kind !== 'invitation' &&
      isOwn &&
      (note.kind === 'answers' || carriesProfile(this.#deps, carrier))
    )
      this.#deps.settingsStore.synced.receive(rowsOfPeopleNote(origin, note));
    return 'done';
  }

  async #reconcileNow(): Promise<void> {
    await this.#notes.listen(this.#context().book.groups);
    const context = this.#context();
    closeSettled(context);
    await Promise.all([publishDeviceProofs(context), this.profile.reconcile(context)]);
    await context.devices.sendChangedValues();
    drainSucceeded(context);
    this.#forgetLeftGroups(context);
    this.#updateView();
  }

  #forgetLeftGroups(context: PeopleContext): void {
    const store = this.#store;
    for (const origin of store.inboxes.keys())
      if (!isStillMember(context, origin)) store.inboxes.delete(origin);
    const origins = context.settingsStore.groups().map(({ origin }) => origin);
    const isShared = (mark: string): boolean => origins.some((origin) => mark.startsWith(origin));
    store.change({ joined: store.head.joined.filter((pair) => pair.every(isShared)) });
    // An app without groups may pass to somebody else.
    if (context.settingsStore.refs().length > 0) return;
    store.change({ secret: undefined, dismissed: [] });
    context.labels.forgetAll();
  }

  #updateView(): void {
    const context = this.#context();
    const before = this.#view;
    const offers = offersOf(context);
    const cards = new Map(offers.map((offer) => [subjectOf(offer), offer]));
    const invitations = [...cards.values()].map((offer) => offerViewOf(context, offer));
    this.#view = { invitations, sent: sentViewsOf(context), warnings: lostWarningsOf(context) };
    const open = offers.map((one) => ({ ...personViewOf(one.sender), id: one.invitations[0].id }));
    context.notifier.onInvitations('group', open);
    if (!isDeepEqual(this.#view, before)) context.manager.notifyChanged();
  }
}

/** The contacts to invite, each human once. Those who are members or invited already are left out; any other obstacle refuses all. */
function addressees(
  context: PeopleContext,
  people: Args<'addPeople'>['people'],
  target: ActiveMembership | null,
): Result<readonly Contact[], PeerError> {
  const everybody = context.book.people();
  const chosen = new Map<LinkedContacts, Contact>();
  for (const place of people) {
    const contact = context.book.find(place);
    const linked = contact && everybody.find((contacts) => contacts.includes(contact));
    if (!linked) return notReady(t.contacts.notAddable);
    const state = addingStateOf(context, [contact, ...linked], target);
    if (state === 'possible' || state === 'lost') chosen.set(linked, contact);
    else if (state !== 'member' && state !== 'invited') return notReady(t.contacts.notAddable);
  }
  return ok([...chosen.values()]);
}

/** The group whose servers a new one gets: one with a mailbox, if there is any, through which most of the contacts are invited. */
function bestCarrierFor(contacts: readonly Contact[]): ActiveMembership | undefined {
  const carriers = contacts.map(({ carrier }) => carrier);
  const hasMailbox = ({ status }: ActiveMembership): number => Number(usesMailbox(status));
  const uses = (group: ActiveMembership): number => carriers.filter((one) => one === group).length;
  return carriers.toSorted((a, b) => hasMailbox(b) - hasMailbox(a) || uses(b) - uses(a))[0];
}
