/** Shows a newcomer the invitation's form before the worker and SQLite, which are most of the first load, are requested. */
import { leadsNowhere, routeOf } from '../../../../main/peer/keys/invite-route.ts';
import { emptyStartView, inviteInfoOf } from '../../../../main/user/window/start-view.ts';
import { version } from '../../../../package.json';
import { INITIAL_STATE } from '../../../../renderer/store/reducer.ts';
import { takeAccepted, trackAccepted } from '../../../../renderer/store/site-storage.ts';
import { inviteIn } from '../../../../shared/invites/join-text.ts';
import type { Retention } from '../../../../shared/ipc/capabilities.ts';
import type { AppView, InviteLinkInfo } from '../../../../shared/ipc/contract.ts';
import type { Args } from '../../../../shared/ipc/requests.ts';
import { ok } from '../../../../shared/util/result.ts';
import { capabilitiesOf } from '../../capabilities.ts';
import type { PageInfo, WorkerCall } from '../../messages.ts';
import { type HeldPort, holdUntil, type WorkerPort } from '../worker-client.ts';

/** The answers that a worker without any stored data would give. */
export interface EarlyForm {
  readonly kind: 'form';
  readonly app: AppView;
  readonly invite: InviteLinkInfo;
}

/** Null unless the page's address has a usable invite link. The worker says what is wrong with any other. */
export function earlyFormOf(pageInfo: PageInfo, retention: Retention): EarlyForm | null {
  const fields = inviteIn(pageInfo.inviteLink ?? '');
  const route = fields && routeOf(fields);
  if (fields === null || route?.ok !== true || leadsNowhere(route.value)) return null;
  const hasRelays = pageInfo.clubServer === null && pageInfo.relays.length > 0;
  const app = {
    ...INITIAL_STATE.app,
    region: pageInfo.language,
    capabilities: capabilitiesOf(pageInfo, retention, hasRelays),
    start: { ...emptyStartView(version), inviteLink: fields.link },
  };
  return { kind: 'form', app, invite: inviteInfoOf(route.value) };
}

/** Answers the form's requests until the worker has started, and then sends the worker's state. All other requests wait. */
export function holdBehindForm(worker: WorkerPort, { app, invite }: EarlyForm): HeldPort<AppView> {
  const held = holdUntil(worker, { kind: 'request', name: 'getApp', args: {} });
  const opened = held.opened as Promise<AppView>;
  let isEarly = true;
  void opened.then(() => (isEarly = false));

  /** The tap is stored like one on the site's invitation page, so that the join goes on after a reload. */
  async function join(call: WorkerCall, { inviteLink, name }: Args<'joinGroup'>): Promise<unknown> {
    const encodedInvite = inviteIn(inviteLink)?.encodedInvite ?? '';
    trackAccepted(encodedInvite, name);
    const { retention } = (await opened).capabilities;
    // If the browser keeps less than was guessed, the form stays: its storage warning must come before the invite is used.
    const isUnwarned = retention === 'membership' && app.capabilities.retention !== retention;
    const answer = isUnwarned ? ok(null) : await worker.ask(call);
    takeAccepted(encodedInvite);
    return answer;
  }

  return {
    opened,
    ask(call) {
      if (!isEarly || call.kind !== 'request') return held.ask(call);
      if (call.name === 'getApp') return Promise.resolve(app);
      if (call.name === 'joinGroup') return join(call, call.args as Args<'joinGroup'>);
      const readsOwnLink =
        call.name === 'readInvite' &&
        (call.args as Args<'readInvite'>).link === app.start.inviteLink;
      return readsOwnLink ? Promise.resolve(ok(invite)) : held.ask(call);
    },
    subscribe(listener) {
      if (isEarly) void opened.then((payload) => listener({ kind: 'app-changed', payload }));
      return held.subscribe(listener);
    },
  };
}
