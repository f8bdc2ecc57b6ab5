/** The HTTP side of a `MoveRequest`. */
import { text } from 'node:stream/consumers';
import * as v from 'valibot';
import { MOVE_PATH, type MoveRequest } from '../../shared/mailbox/club-server.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';

const BODY_BYTES_MAX = 8_192;
export const MOVE_STATUS = { accepted: 204, malformed: 400, refused: 409, later: 503 } as const;
const schema = v.object({ adminLink: v.string(), inviteLink: v.optional(v.string()) });

export type MoveOutcome = keyof typeof MOVE_STATUS;

export function moveRoute(decide: (request: MoveRequest) => MoveOutcome): PageRoute {
  return {
    answer(request, response) {
      if (request.url !== MOVE_PATH) return false;
      const reply = (outcome: MoveOutcome): void =>
        void response.writeHead(MOVE_STATUS[outcome], { connection: 'close' }).end();
      const onBody = (body: string): void => {
        const parsed = v.safeParse(schema, parseJson(body));
        reply(parsed.success ? decide(parsed.output) : 'malformed');
      };
      if (request.method === 'PUT' && Number(request.headers['content-length']) <= BODY_BYTES_MAX)
        text(request).then(onBody, () => response.destroy());
      else reply('malformed');
      return true;
    },
  };
}
