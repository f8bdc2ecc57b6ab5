/** One mutant for each rule about persons: an edit that removes the rule, which the simulation must notice. */
import type { SourceEdit } from '../mutants/mutant.ts';

/** After the inheritance, the heir's changes of this kind also count as the earlier person's. */
function heirActsAsEarlierPerson(kind: 'edit' | 'deletion'): SourceEdit {
  const find = 'if (update !== null) updates.push(update);';
  const replace = `${find}
    for (const [author, heir] of rulings.heirs)
      if (update?.kind === '${kind}' && update.author === heir && rulings.members.get(author)[1] < entry.seq)
        updates.push({ ...update, author });`;
  return { file: '../view/fold.ts', find, replace };
}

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
    find: 'keyAndTerms.write(writer, terms);',
    replace: 'keyAndTerms.write(writer, { key: terms.key, until: terms.until, uses: terms.uses });',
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
    file: '../record/roster/rulings.ts',
    find: 'span !== undefined && span.from <= seq',
    replace: 'span !== undefined',
  },
  'name-is-for-a-device': {
    file: '../record/directories/profile-directory.ts',
    find: 'this.#persons().finalPersonOf(device)',
    replace: 'device',
  },
  'void-removal-passes-seats': {
    file: '../record/roster/roster.ts',
    find: 'if (admitted === undefined || effectiveRecord?.id !== id) return;',
    replace:
      "if (admitted === undefined || (effectiveRecord?.id !== id && !(payload.kind === 'removal' && this.heirs.has(admitted.person) && this.isFinalAdmin(message.author, seq)))) return;",
  },
  'void-removal-has-a-row': {
    file: '../view/fold.ts',
    find: 'rulings.removals.includes(entry.id)',
    replace: 'rulings.removals.includes(entry.id) || rulings.heirs.has(who)',
  },
  'heir-needs-no-claim': {
    file: '../record/roster/inheritances.ts',
    find: 'this.claims.get(heir) === removed',
    replace: '(this.claims.get(heir) ?? removed) === removed',
  },
  'claim-for-anybody-counts': {
    file: '../record/roster/inheritances.ts',
    find: 'this.claims.get(heir) === removed',
    replace: 'this.claims.has(heir)',
  },
  'admin-names-herself': {
    file: '../record/roster/inheritances.ts',
    find: ' || heir === roster.personOf(author)',
    replace: '',
  },
  'confirmation-outlasts-next-record': {
    file: '../record/roster/inheritances.ts',
    find: ' || id !== after',
    replace: '',
  },
  'former-member-inherits': {
    file: '../record/roster/inheritances.ts',
    find: ' && isMember(heir)',
    replace: '',
  },
  'retirement-frees-seats': {
    file: '../view/row.ts',
    find: "if (row.kind !== 'removal') return null;",
    replace: "if (row.kind !== 'removal' && row.kind !== 'retirement') return null;",
  },
  'retired-device-picks': {
    file: '../view/fold.ts',
    find: 'if (isChangePayload(payload)) {',
    replace:
      "const stolen = verifiedPayloadOf(signed, hasValidSignature); if (stolen.kind === 'pick' && isMemberAt(members, entry)) return { ...stolen, author: entry.author, seq: entry.seq }; if (isChangePayload(payload)) {",
  },
  'heir-goes-to-the-back': {
    file: '../view/seats.ts',
    find: 'option.by = new Set(Array.from(option.by, (who) => (who === from ? heir : who)));',
    replace: 'option.by.add(heir);',
  },
  'heir-chooses-twice': {
    file: '../view/seats.ts',
    find: 'const hasChosen = list.isSingle &&',
    replace: 'const hasChosen = false &&',
  },
  'heir-edits': heirActsAsEarlierPerson('edit'),
  'heir-deletes': heirActsAsEarlierPerson('deletion'),
};
