/**
 * State and client-side validation of the start form. Pure. It rejects only input that can never be valid; the main
 * process checks whether an address answers or a port is free.
 */
import type { ReactNode } from 'react';
import type {
  FormError,
  FormField,
  JoinForm,
  RequestedProfile,
  StartForm,
  StartView,
} from '../../../shared/ipc/contract.ts';
import type { PersonInGroup } from '../../../shared/ipc/people.ts';
import { MEMBER_NAME_LENGTH_MAX, NAME_BYTES_MAX, PEER_ID_MAX } from '../../../shared/model.ts';
import { asciiDigits } from '../../../shared/util/digits.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { hasLink, typedAddress } from '../../../shared/invites/join-text.ts';

/** Join by invite link, create a group, or join by address. */
export type StartMode = 'invite' | 'start' | 'address';

/** The fields as typed. */
export interface StartFormValues {
  /** Null until the user has chosen. */
  readonly mode: StartMode | null;
  readonly inviteLink: string;
  readonly seed: string;
  readonly code: string;
  readonly groupName: string;
  readonly name: string;
  readonly id: string;
  readonly host: string;
  readonly port: string;
  /** The contacts to invite to a new group. */
  readonly people?: readonly PersonInGroup[];
  /** See `GroupProposal`. */
  readonly succeeds?: string | undefined;
}

/** Props shared by all field sets: the values, a change handler and per-field errors. */
export interface FieldsProps {
  readonly form: StartFormValues;
  readonly change: (part: Partial<StartFormValues>) => void;
  readonly errorAt: (field: FormField) => ReactNode;
}

/** The form's initial values. For a user who already has a group, the form is for an additional one. */
export function defaultStartForm(start: StartView, isInGroup: boolean): StartFormValues {
  const { id, name, host, port } = start.proposed;
  return {
    mode: initialMode(start, isInGroup),
    inviteLink: start.inviteLink,
    seed: '',
    code: '',
    groupName: '',
    name,
    id: id === null ? '' : String(id),
    host,
    port: String(port),
  };
}

/** Treats an invite link as such in whichever field it is pasted. */
export function inviteLinkOr(
  typed: string,
  otherwise: Partial<StartFormValues>,
): Partial<StartFormValues> {
  return hasLink(typed) ? { mode: 'invite', inviteLink: typed } : otherwise;
}

/** The fields into which a user may paste an invite link by mistake. */
const ACCEPTS_LINK: readonly FormField[] = ['groupName', 'name', 'seed'];

/** The props that connect a `Field` to one of the form's values. */
export function bindField({ change, errorAt, form }: FieldsProps, field: NonNullable<FormField>) {
  return {
    value: form[field],
    error: errorAt(field),
    onChange: (typed: string): void => {
      const part = { [field]: typed };
      change(ACCEPTS_LINK.includes(field) ? inviteLinkOr(typed, part) : part);
    },
  };
}

/** The initial mode. After an error it must be one that shows the faulty field. */
function initialMode({ error, inviteLink }: StartView, isInGroup: boolean): StartMode | null {
  if (inviteLink !== '') return 'invite';
  const field = error?.field ?? null;
  if (field === 'seed' || field === 'code') return 'address';
  return isInGroup || field !== null ? 'start' : null;
}

/** The request to create a group, or the first invalid field. */
export function parseStartForm(form: StartFormValues): Result<StartForm, FormError> {
  const groupName = form.groupName.trim();
  if (isTooLong(groupName)) return refuse('groupName', t.form.nameTooLong);
  const identity = parseIdentity(form);
  return identity.ok ? ok({ ...identity.value, groupName }) : identity;
}

function parseIdentity(form: StartFormValues): Result<RequestedProfile, FormError> {
  const name = form.name.trim();
  if (name === '') return refuse('name', t.form.nameMissing);
  if (name.length > MEMBER_NAME_LENGTH_MAX) return refuse('name', t.form.nameTooLong);
  const id = form.id.trim() === '' ? null : (wholeNumber(form.id) ?? 0);
  if (id !== null && (id < 1 || id > PEER_ID_MAX)) {
    return refuse('id', t.form.idWrong);
  }
  const host = form.host.trim();
  if (host === '') {
    return refuse('host', t.form.hostMissing);
  }
  const port = wholeNumber(form.port);
  if (port === null || port > 65_535) {
    return refuse('port', t.form.portWrong);
  }
  return ok({ id, name, host, port });
}

/** The request to join a group, or the first invalid field. */
export function parseJoinForm(form: StartFormValues): Result<JoinForm, FormError> {
  const identity = parseIdentity(form);
  if (!identity.ok) return identity;
  if (form.mode === 'invite') {
    const inviteLink = form.inviteLink.trim();
    if (inviteLink === '') {
      return refuse('inviteLink', t.form.inviteMissing);
    }
    return ok({ ...identity.value, seed: '', inviteLink, code: '' });
  }
  if (form.seed.trim() === '') return refuse('seed', t.form.addressMissing);
  const seed = typedAddress(form.seed);
  if (seed === null) return refuse('seed', t.form.addressWrong);
  const port = Number(seed.slice(seed.lastIndexOf(':') + 1));
  if (port < 1 || port > 65_535) {
    return refuse('seed', t.form.addressPort);
  }
  return ok({ ...identity.value, seed, inviteLink: '', code: form.code.trim() });
}

function isTooLong(name: string): boolean {
  return new TextEncoder().encode(name).length > NAME_BYTES_MAX;
}

function wholeNumber(text: string): number | null {
  const digits = asciiDigits(text).trim();
  return /^\d{1,10}$/.test(digits) ? Number(digits) : null;
}

function refuse(field: FormField, message: string): Result<never, FormError> {
  return err({ field, code: 'INVALID', message });
}
