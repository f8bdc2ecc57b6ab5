/** What a test of the ways between peers has found. Each finding is a sentence for people, most of them with a way out. */

/** What one try to reach a place has found. */
export type Answer =
  /** A program answers there as a peer does. */
  | 'answers'
  /** The computer is there, and nothing listens. */
  | 'not-running'
  /** Another kind of program listens. */
  | 'other-program'
  /** Nobody answers, though the place is in a network of this computer. */
  | 'silent'
  /** macOS lets nobody be reached in the network, or the computer is off. */
  | 'kept-away'
  /** Nobody answers at an address of homes and offices, of which this computer has others. */
  | 'other-network'
  /** Nobody answers at a public address. */
  | 'behind-router'
  /** No machine has this name. */
  | 'no-name'
  /** The place is one that a computer has for itself. */
  | 'for-itself';

export type Finding =
  /** Everybody is connected. */
  | { readonly kind: 'all-linked' }
  /** This peer is the only member. */
  | { readonly kind: 'alone' }
  /** Somebody is not connected: what stands in the way there. `who`: a name, or a place. */
  | {
      readonly kind: 'not-linked';
      readonly who: string;
      readonly place: string;
      readonly answer: Answer;
      /** All places of that computer, if it has several. `place` is the one that says most. */
      readonly places?: readonly string[];
    }
  /** Somebody is not found in the public network. */
  | { readonly kind: 'not-found'; readonly who: string }
  /** This peer listens for its own computer only. */
  | { readonly kind: 'only-here' }
  /** A member has called this computer, and got through. */
  | { readonly kind: 'called' }
  /** A member has called this computer in vain. `command` lets others in; null where none is known. */
  | { readonly kind: 'not-called'; readonly port: number; readonly command: string | null }
  /** Nobody is here who could try. */
  | { readonly kind: 'nobody-to-call'; readonly port: number; readonly command: string | null }
  /** People elsewhere could be reached through the public network, which is off here. */
  | { readonly kind: 'elsewhere-off' }
  /** The public network does not answer. */
  | { readonly kind: 'no-udp' };
