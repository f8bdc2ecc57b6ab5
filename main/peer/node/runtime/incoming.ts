/** The checks on messages of other peers, before the core hears them. */
import type { PeerId, PeerKey } from '../../../../shared/model.ts';
import { messagesIn, type ProtocolMessage } from '../../../../shared/protocol/messages.ts';
import type { Message, MessageId } from '../../../../shared/protocol/types.ts';
import type { Parts } from '../parts.ts';

/** While more than this waits for a peer, its requests for history and messages are dropped; it asks again. */
const ANSWERS_WAITING_BYTES_MAX = 1024 * 1024;

type Needs = Pick<Parts, 'core' | 'door' | 'isNewcomer' | 'links' | 'people' | 'signatures'>;

/**
 * Gives a message of another peer to the core, if its sender may say that. A record has to have its own id, or it would
 * take the place of another one. `key`: the identity key of the sender.
 */
export function takeMessage(
  peer: Needs,
  { from, key, message }: { from: PeerId; key: PeerKey; message: ProtocolMessage },
): void {
  const { core, door, links, people, signatures } = peer;
  if (asksTooMuch(peer, from, message)) return;
  // The core knows no invites. A newcomer asks for a vote again and again, so it gets one as soon as the log has let it in.
  if (message.kind === 'join' && door()?.roster.isFinalMember(key) !== true) return;
  const isNewcomer = peer.isNewcomer(key);
  if (isNewcomer && core.replica?.heeds(from, message) === false) return;
  const heard = isNewcomer ? signatures()?.withoutForgeries(message, key) : message;
  if (!heard) return;
  const waiting = (id: MessageId): Message | undefined => core.replica?.waiting(id);
  if (signatures()?.areTrue(heard, waiting) === false) {
    const what = 'a message that is not as its author has written it';
    links()?.disconnect(from, { code: 'BAD_FRAME', message: what });
    return;
  }
  people.hearRemovals(messagesIn(heard));
  if (heard.kind === 'heartbeat' && !isNewcomer) people.noteHeard(from, heard.hears);
  core.input({ kind: 'message', from, message: heard });
}

/** An honest peer asks for more when it has read the last answer. Another one could fill the memory with answers. */
function asksTooMuch({ links }: Needs, from: PeerId, { kind }: ProtocolMessage): boolean {
  if (kind !== 'fetch' && kind !== 'want') return false;
  return (links()?.waitingBytes(from) ?? 0) > ANSWERS_WAITING_BYTES_MAX;
}
