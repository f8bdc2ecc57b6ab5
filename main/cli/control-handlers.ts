/** The headless peer's answers on its control socket. */
import { clubServersIn } from '../../shared/mailbox/club-server.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { statusToJson } from '../../shared/status/json.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { err } from '../../shared/util/result.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { ControlHandlers } from '../platform/control-socket.ts';
import type { PageHost } from '../platform/pages/page-host.ts';
import type { ClubHost } from '../server/club-host.ts';
import { clubUrlOf } from './invite-url.ts';
import { JoinRequests } from './join-requests.ts';
import { logBatchOf } from './log-batch.ts';
import type { ProgramHost } from './programs/program-host.ts';
import { confirmCommand } from './terminal/confirm-command.ts';
import { errorLine } from './terminal/command.ts';
import { answerRequests } from './terminal/invite-requests.ts';
import { SERVER_REMOVED } from './terminal/status-lines.ts';
import { changeMember, INVITE_DEFAULTS } from './terminal/membership-commands.ts';

export function controlHandlersOf(
  peer: Peer,
  pages: PageHost | null,
  club: ClubHost | null,
  programs: Pick<ProgramHost, 'handlers' | 'queue'>,
): ControlHandlers {
  const isRemoved = (): boolean => club !== null && selfMemberOf(peer.status())?.excluded === true;
  return {
    ...programs.handlers,
    status: () => ({ ...statusToJson(peer.status()), ...(club && { disk: club.usage() }) }),
    invite: async ({ asks, hours, uses } = INVITE_DEFAULTS) => {
      if (isRemoved()) return { refusal: SERVER_REMOVED };
      const until = Math.round(Date.now() + hours * HOUR_MS);
      const made = await programs.queue.run(() =>
        peer.membership.makeInvite({ uses, until, asks }),
      );
      const link = made.ok ? made.value.link : null;
      const page = pages?.url ?? null;
      return link === null || page === null ? (clubUrlOf(link) ?? link) : `${page}#${link}`;
    },
    member: ({ command, name }) => {
      if (isRemoved()) return [errorLine({ code: 'REMOVED', message: SERVER_REMOVED })];
      if (command === 'confirm') return programs.queue.run(() => confirmCommand(peer, name));
      return programs.queue.run(() =>
        command === 'admit' || command === 'decline'
          ? answerRequests(new JoinRequests(peer), name, `/${command}`, { reportsOutcome: true })
          : changeMember(peer, name, `/${command}`),
      );
    },
    log: (from) => logBatchOf(peer, from),
    hold: (messages) => peer.files.holdForExport(messages),
    unhold: () => {
      peer.files.releaseExportHold();
      return null;
    },
    probe: async () =>
      (await Promise.all([peer.mailbox.probeRelays(), peer.mailbox.probeFileServers()])).flat(),
    address: async () => {
      const [server] = clubServersIn(club === null ? [] : [club.relayUrl]);
      if (club === null || server === undefined) return null;
      const { probePublicAddress } = await import('../server/public-address.ts');
      const [findings, turn] = await Promise.all([probePublicAddress(server), club.probeTurn()]);
      return { origin: server.origin, findings, turn };
    },
    coturn: () => club?.coturnConfig() ?? err('This peer runs without --serve.'),
  };
}
