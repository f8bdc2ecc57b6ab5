/** One mutant for each rule about persons: an edit that removes the rule, which the simulation must notice. */
import type { SourceEdit } from '../mutants/mutant.ts';

export const PERSON_MUTANTS: Readonly<Record<string, SourceEdit>> = {
  'link-makes-a-person': {
    file: '../record/roster/roster-state.ts',
    find: 'invite.device === undefined ? personKeyFrom(joiner) : this.personOf(invite.maker)',
    replace: 'joiner',
  },
  'person-is-the-maker': {
    file: '../record/roster/roster-state.ts',
    find: '(joiner) : this.personOf(invite.maker)',
    replace: '(joiner) : invite.maker',
  },
  'last-admission-counts': {
    file: '../record/roster/roster-state.ts',
    find: 'if (this.admittedDevices.has(joiner)) return;',
    replace: '',
  },
  'no-countersignature': {
    file: '../record/membership.ts',
    find: 'verify(joiner, countersignedBytes(invite), countersignature)',
    replace: 'true',
  },
  'kind-is-not-signed': {
    file: '../record/membership.ts',
    find: 'writeKeyAndTerms(writer, terms);',
    replace: 'writeKeyAndTerms(writer, { key: terms.key, until: terms.until, uses: terms.uses });',
  },
  'removal-spares-linked-devices': {
    file: '../record/roster/roster-state.ts',
    find: 'of this.#allDevicesOf(person)) this',
    replace: 'of [person]) this',
  },
  'removed-person-links': {
    file: '../record/roster/roster-state.ts',
    find: "if (!this.isPersonAuthorised(invite.maker)) return 'inviter-removed';",
    replace: 'if (!this.isPersonAuthorised(invite.maker)) return null;',
  },
  'anybody-retires': {
    file: '../record/roster/roster-state.ts',
    find: 'this.personOf(by) === this.personOf(device) || this.mayRemove(by, device, seq)',
    replace: 'true',
  },
  'only-admins-retire': {
    file: '../record/roster/roster-state.ts',
    find: 'this.personOf(by) === this.personOf(device) || this.mayRemove(by, device, seq)',
    replace: 'this.mayRemove(by, device, seq)',
  },
  'retired-device-acts': {
    file: '../record/roster/roster-state.ts',
    find: 'if (!this.isAuthorised(message.author)) return;',
    replace: 'if (!this.isPersonAuthorised(message.author)) return;',
  },
  'retired-device-invites': {
    file: '../record/roster/roster-state.ts',
    find: ' || !this.isMakerEntitled(invite)) return',
    replace: ') return',
  },
  'retirement-ends-recovery': {
    file: '../record/roster/roster-state.ts',
    find: ' && !isRecordedRecovery(invite)',
    replace: '',
  },
  'unrecorded-recovery-outlives': {
    file: '../record/roster/roster-state.ts',
    find: "device === 'recovery' && nonce !== null",
    replace: "device === 'recovery'",
  },
  'only-the-maker-revokes': {
    file: '../record/roster/roster-state.ts',
    find: 'this.personOf(invite.maker) === author',
    replace: 'invite.maker === by.author',
  },
  'rights-stay-on-the-first-device': {
    file: '../record/roster/roster-state.ts',
    find: 'this.adminRights.mayRemoveOrDemote(this.personOf(by), this.personOf(who), seq)',
    replace: 'this.adminRights.mayRemoveOrDemote(by, this.personOf(who), seq)',
  },
  'appointment-is-for-a-device': {
    file: '../record/roster/roster-state.ts',
    find: 'this.adminRights.appoint(author, person, seq)',
    replace: 'this.adminRights.appoint(author, who, seq)',
  },
  'one-device-leaves-for-all': {
    file: '../record/roster/roster.ts',
    find: 'this.#deviceOnlyDepartures.add(seq)',
    replace: 'return',
  },
  'devices-speak-for-themselves': {
    file: '../view/fold.ts',
    find: 'return { ...entry, author };',
    replace: 'return entry;',
  },
  'device-picks-for-itself': {
    file: '../view/fold.ts',
    find: '{ ...payload, author: entry.author, seq',
    replace: "{ ...payload, author: payload.kind === 'pick' ? signed.author : entry.author, seq",
  },
  'retired-device-edits': {
    file: '../view/fold.ts',
    find: 'isRetired ? TRUST_NONE : hasValidSignature',
    replace: 'hasValidSignature',
  },
  'person-depends-on-later-entries': {
    file: '../record/roster/verdicts.ts',
    find: 'span !== undefined && span.from <= seq',
    replace: 'span !== undefined',
  },
  'name-is-for-a-device': {
    file: '../record/profile-directory.ts',
    find: 'this.#persons().finalPersonOf(device)',
    replace: 'device',
  },
};
