/**
 * A search in the selected conversation, as it is typed. It knows which of the hits is on screen, and shows the next
 * one when asked. Older hits come when somebody gets near to the last.
 */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { Found, Hit } from '../../../shared/ipc/contract.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { findNew, isGoneSince } from './new-hits.ts';
import type { AnyHit } from './new-hits.ts';

/** Messages that one search finds at most. */
const HITS_AT_ONCE = 50;

/** After this time the search is repeated if there may be more to find by now, milliseconds. */
const AGAIN_MS = 1_000;

/** So near to the last hit the next ones are looked for. */
const NEAR = 10;

/** What was found so far. */
interface Result extends Found {
  /** What was looked for. */
  readonly typed: string;
  readonly hasOlder: boolean;
  /** The places of the hits are those of this numbering. */
  readonly numbering: number;
  /** All that was final up to this number was looked through; 0 while older messages are still being read. */
  readonly searched: Seq;
}

/** What is typed to find everything that somebody wrote. */
export function saidBy(name: string): string {
  return t.search.from(asOneWord(name));
}

/** The same for everything in a topic. */
export function saidIn(topic: string): string {
  return t.topics.search(asOneWord(topic));
}

function asOneWord(name: string): string {
  const plain = name.replaceAll('"', '');
  return /\s/.test(plain) ? `"${plain}"` : plain;
}

export function useSearch() {
  const { goTo, goToMessage, markFound } = useActions();
  const [typed, setTyped] = useState('');
  const { findOlder, hits, result } = useHits(typed, HITS_AT_ONCE);
  /** The hit that is on screen. */
  const [shown, setShown] = useState<MessageId | null>(null);
  const hasLed = useRef(false);
  /** Somebody wants to see the first hit, and it has not come yet. */
  const [isHasty, setHasty] = useState(false);
  const at = hits.findIndex(({ row }) => row.id === shown);

  useEffect(() => markFound(typed), [markFound, typed]);

  const show = useCallback(
    ({ row }: AnyHit): void => {
      setShown(row.id);
      if ('seq' in row) goTo(row.seq, hasLed.current);
      else goToMessage(row.id, hasLed.current);
      hasLed.current = true;
    },
    [goTo, goToMessage],
  );

  const isThere = result !== null && result.typed === typed;
  const [first] = hits;
  useEffect(() => {
    if (!isHasty || !isThere) return;
    setHasty(false);
    if (first !== undefined) show(first);
  }, [first, isHasty, isThere, show]);

  return {
    typed,
    result,
    hits,
    /** Which of the hits is on screen; -1 if none is. */
    at,
    type: setTyped,
    show,
    findOlder,
    /** Shows another hit: the next older one by 1, the next newer one by -1. */
    step: (by: 1 | -1): void => {
      if (!isThere) {
        setHasty(typed.trim() !== '');
        return;
      }
      const next = hits[Math.max(0, at + by)];
      if (next !== undefined) show(next);
      if (at + by > hits.length - NEAR) findOlder();
    },
    /** Looks for something and shows the first hit. */
    leadTo: (wanted: string): void => {
      setTyped(wanted);
      setHasty(true);
    },
    /** Whether anything was shown, so that there is a way back. */
    hasLed: (): boolean => hasLed.current,
  };
}

/** What is found for these words, `limit` at a time, with what has come since, and how older hits are looked for. */
export function useHits(typed: string, limit: number) {
  const { findOlder, result } = useResult(typed, limit);
  return { findOlder, hits: useWithNew(result), result };
}

export type Search = ReturnType<typeof useSearch>;

/** The hits, and above them what has come since they were looked for. */
function useWithNew(result: Result | null): readonly AnyHit[] {
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  return useMemo(() => {
    if (result === null) return [];
    const known = new Set(result.hits.map(({ row }) => row.id));
    const found = findNew({ conversation, status }, result.typed, result.searched);
    const hits = [...found.filter(({ row }) => !known.has(row.id)), ...result.hits];
    return hits.filter((hit) => !isGoneSince(conversation, hit));
  }, [conversation, result, status]);
}

/** The newest hits for what is typed, and then older ones. What was found before stays until the next have come. */
function useResult(typed: string, limit: number) {
  const { search } = useActions();
  const numbering = useChat((state) => state.conversation.numbering);
  const seq = useChat((state) => state.conversation.seq);
  const last = useRef(seq);
  last.current = seq;
  const [result, setResult] = useState<Result | null>(null);
  const [round, setRound] = useState(0);
  const asked = useRef<Hit | null>(null);

  useEffect(() => {
    if (typed.trim() === '') {
      setResult(null);
      return undefined;
    }
    let isWanted = true;
    const upTo = last.current;
    void search({ typed, before: null, limit }).then((found) => {
      if (!isWanted) return;
      const searched = found.isComplete ? upTo : 0;
      const hasOlder = found.hits.length === limit;
      const newest = { ...found, typed, hasOlder, numbering, searched };
      setResult((before) => withOlder(newest, before));
    });
    return () => {
      isWanted = false;
    };
  }, [limit, numbering, round, search, typed]);

  const isOutdated = result !== null && result.searched !== seq;
  // More messages don't put it off: the time begins with each result.
  useEffect(() => {
    if (!isOutdated) return undefined;
    const timer = setTimeout(() => setRound((n) => n + 1), AGAIN_MS);
    return () => clearTimeout(timer);
  }, [isOutdated, result]);

  function findOlder(): void {
    const last = result?.hits.at(-1);
    if (result?.hasOlder !== true || last === undefined || asked.current === last) return;
    asked.current = last;
    const before = last.row.place;
    void search({ typed: result.typed, before, limit }).then(({ hits }) => {
      setResult((now) => {
        // Something else may be looked for by now.
        if (now === null || now.hits.at(-1) !== last) return now;
        const hasOlder = hits.length === limit;
        return { ...now, hits: [...now.hits, ...hits], hasOlder };
      });
    });
  }

  return { result, findOlder };
}

/** When a search is repeated, the older hits that it found before stay, unless there may be others between. */
function withOlder(newest: Result, before: Result | null): Result {
  const isSame = newest.typed === before?.typed && newest.numbering === before.numbering;
  if (!isSame || !newest.hasOlder) return newest;
  const end = newest.hits.at(-1)?.row.place ?? 0;
  const older = before.hits.filter(({ row }) => row.place < end);
  if (older.length === 0 || older.length === before.hits.length) return newest;
  return { ...newest, hits: [...newest.hits, ...older], hasOlder: before.hasOlder };
}
