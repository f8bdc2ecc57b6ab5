/** Answers the renderer's requests about groups on the local network. */
import type { Handlers, NEARBY_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { AppDiscovery } from '../discovery.ts';
import type { GroupManager } from '../group-manager.ts';

export interface NearbyOptions {
  readonly manager: GroupManager;
  /** Local discovery. */
  readonly discovery: Pick<
    AppDiscovery,
    'answer' | 'ask' | 'cancelRequest' | 'hide' | 'search' | 'show' | 'view'
  >;
}

export type NearbyHandlers = Handlers<typeof NEARBY_REQUESTS>;

export function createNearbyHandlers({ discovery, manager }: NearbyOptions): NearbyHandlers {
  return {
    advertiseNearby: async ({ group, isOn }) => {
      const name = manager.get(group)?.card().name;
      if (!isOn) discovery.hide(group);
      else if (name !== undefined) await discovery.show(group, name);
      return null;
    },
    askToJoinNearby: ({ id, name }) => {
      if (id === null) discovery.cancelRequest();
      else void discovery.ask(id, name);
      return null;
    },
    searchNearby: () => {
      discovery.search();
      return null;
    },
    answerInviteRequest: ({ asker, isAccepted }) => {
      discovery.answer(asker, isAccepted);
      return null;
    },
  };
}
