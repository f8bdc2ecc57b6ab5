/** The dismissals of the offer of a passkey or recovery file. They are stored with the site, so a club that has moved offers it anew. */
import { useEffect, useState } from 'react';
import { create } from 'zustand';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { tryStorage } from '../../store/site-storage.ts';

const KEY = 'lockstep recovery dismissed';
/** Most browsers refuse lasting storage at first, and grant it with use. */
const SECOND_OFFER_AFTER_MS = DAY_MS;

function storedTimes(): readonly number[] {
  return (
    tryStorage(() => localStorage.getItem(KEY))
      ?.split(',')
      .map(Number) ?? []
  );
}

const useDismissals = create(() => ({ times: storedTimes() }));

export function noteDismissal(): void {
  const times = [...useDismissals.getState().times, Date.now()].slice(-2);
  useDismissals.setState({ times });
  tryStorage(() => localStorage.setItem(KEY, times.join()));
}

/** `isAtRisk`: a second and last offer is due, because the browser still refuses lasting storage. */
export function useOfferDismissals(): { wasDismissed: boolean; isAtRisk: boolean } {
  const [first, second] = useDismissals(({ times }) => times);
  const { host } = useCapabilities();
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    if (host !== 'browser' || first === undefined || !isSecureContext) return;
    if (Date.now() - first < SECOND_OFFER_AFTER_MS) return;
    navigator.storage.persisted().then(
      (isGranted) => setRefused(!isGranted),
      () => undefined,
    );
  }, [first, host]);
  return { wasDismissed: first !== undefined, isAtRisk: isRefused && second === undefined };
}
