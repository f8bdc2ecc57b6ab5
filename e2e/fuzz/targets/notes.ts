/** Fuzzes sealed notes, what direct chats, people and recovery files put into them, and the recovery file's reader. The first byte selects one. */
import { isDeepStrictEqual } from 'node:util';
import { type DirectNote, directNote } from '../../../main/user/direct/direct-note.ts';
import { type PeopleNote, peopleNote } from '../../../main/user/people/people-note.ts';
import {
  parseRecoveryWords,
  readRecoveryFile,
  sealRecoveryFile,
} from '../../../main/user/recovery/recovery-file.ts';
import { openRecoveryNote } from '../../../main/user/recovery/recovery-note.ts';
import { decodeNote, encodeNote } from '../../../main/user/common/note-format.ts';
import { identityFromPrivateKey } from '../../../main/peer/keys/identity.ts';
import { Sealer } from '../../../main/peer/sealing/envelope.ts';
import { x25519PublicKeyOf, NoteSealer } from '../../../main/peer/sealing/note-sealer.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { decodeValue, DIRECT, encodeValue } from '../../../shared/record/record-types.ts';
import { assertInvariant, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const ada = identityFromPrivateKey(new Uint8Array(32).fill(1));
const ben = identityFromPrivateKey(new Uint8Array(32).fill(2));
const secret = new Uint8Array(32).fill(3);
const chat = 'c'.repeat(32);
const entry = { group: chat, title: 'Choir', name: 'Ada', link: 'lockstep://link?device=x' };
const WORDS = 'lake laptop sad swim fish bottom';
const DIRECT_NOTES: readonly DirectNote[] = [
  {
    kind: 'invitation',
    link: 'lockstep://join?invite=x',
    aliases: ['a'.repeat(107)],
    salt: chat,
    sender: 'b'.repeat(107),
  },
  { kind: 'withdrawal', chat },
  {
    kind: 'answers',
    blocks: [{ person: keyOf(1), isOn: true, at: 5 }],
    ignored: [chat],
    closed: [],
  },
];
const PEOPLE_NOTES: readonly PeopleNote[] = [
  {
    kind: 'invitation',
    id: chat,
    group: chat,
    link: 'lockstep://join?invite=x',
    until: 5,
    earlier: { person: keyOf(1), name: 'Łucja' },
  },
  { kind: 'withdrawal', id: chat },
  { kind: 'answers', ids: [chat] },
  {
    kind: 'profile',
    profile: {
      name: { value: 'Łucja', at: 5 },
      picture: { file: { hash: keyOf(2), size: 9 }, at: 6 },
      ownNames: { [chat]: { isOn: true, at: 7 } },
    },
    groups: [chat],
  },
  { kind: 'lost', devices: [keyOf(1)] },
];

type Layer = readonly [
  valid: readonly Uint8Array[],
  holds: (bytes: Uint8Array) => boolean,
  claim: string,
];

async function layers(): Promise<readonly Layer[]> {
  const note = { channel: 2, content: Uint8Array.of(1, 2, 3) };
  const opener = NoteSealer.of(ben);
  const file = Buffer.from(
    await sealRecoveryFile({ madeAt: 0, secret: keyOf(3), groups: [entry] }, [], ''),
  );
  const whole = readRecoveryFile(file);
  const [box, terms] = [
    x25519PublicKeyOf(secret),
    { inviteKey: keyOf(1), group: new Uint8Array(16), person: keyOf(2), name: 'Ben' },
  ];
  const sealer = new Sealer({ box, boxSecret: secret });
  const survives =
    <Value>(decode: (bytes: Uint8Array) => Value | null, encode: (value: Value) => Uint8Array) =>
    (bytes: Uint8Array) => {
      const value = decode(bytes);
      return value === null || JSON.stringify(decode(encode(value))) === JSON.stringify(value);
    };
  return [
    [
      [NoteSealer.of(ada).seal(note, [ada.publicKey, ben.publicKey], [])],
      (bytes) =>
        [null, note].some((one) => isDeepStrictEqual(opener.open(ada.publicKey, bytes), one)),
      'a note opens to its own content or to none',
    ],
    [
      DIRECT_NOTES.map(encodeNote),
      survives((bytes) => decodeNote(directNote, bytes), encodeNote),
      'a direct note survives a round trip',
    ],
    [
      [encodeValue(DIRECT, terms)],
      survives(
        (content) => decodeValue(DIRECT, content),
        (terms) => encodeValue(DIRECT, terms),
      ),
      'a DIRECT record survives a round trip',
    ],
    [
      [Buffer.from(JSON.stringify(entry))],
      (bytes) =>
        /^[\da-f]{32}$/.test(
          openRecoveryNote(sealer.seal(bytes.subarray(0, 16_000), [box]), secret)?.group ?? chat,
        ),
      'a recovery note names a group by its id',
    ],
    [
      [file, Buffer.from(file.toString(), 'utf16le')],
      (bytes) => {
        const read = readRecoveryFile(bytes);
        return !read.ok || isDeepStrictEqual(read, whole);
      },
      'an altered recovery file counts as damaged',
    ],
    [
      [Buffer.from(WORDS)],
      (bytes) => {
        const words = parseRecoveryWords(Buffer.from(bytes).toString());
        return !words.ok || /^[a-z]+( [a-z]+){5}$/.test(words.value.join(' '));
      },
      'accepted words are six, in lower case',
    ],
    [
      PEOPLE_NOTES.map(encodeNote),
      survives((bytes) => decodeNote(peopleNote, bytes), encodeNote),
      'a note about people survives a round trip',
    ],
  ];
}

export async function notes(): Promise<FuzzTarget> {
  const all = await layers();
  const draws = all.map(([valid]) => mutatedInputs({ valid: valid.map((bytes) => [bytes]) }));
  return {
    draw: (random) => {
      const draw = random.pick(draws);
      return [Uint8Array.of(draws.indexOf(draw)), ...draw(random)];
    },
    check: ([index, bytes = new Uint8Array(0)]) => {
      const layer = all[index?.[0] ?? 0];
      if (layer !== undefined) assertInvariant(layer[1](bytes), `violated: ${layer[2]}`);
    },
    shortRuns: 600,
    limitMs: 200,
  };
}
