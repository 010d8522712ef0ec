import { onlineManager } from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';

const PROBE_EVERY_MS = 5_000;

/**
 * Probes the server; any response counts as reachable. The service worker does not cache this file, and the request does not extend the
 * session.
 */
const isServerReachable = (): Promise<boolean> =>
  fetch('/manifest.webmanifest', { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(PROBE_EVERY_MS) }).then(
    () => true,
    () => false,
  );

/**
 * Probes the server while the browser's offline flag is set, to decide whether the console is offline. The flag only means that the browser
 * detects no network. A server on the same computer, or behind some VPNs, is still reachable.
 */
export function watchConnection(): void {
  onlineManager.setEventListener((setOnline) => {
    const probe = async (): Promise<void> => {
      if (!navigator.onLine) setOnline((await isServerReachable()) || navigator.onLine);
    };
    const onChange = (): void => {
      setOnline(navigator.onLine);
      void probe();
    };
    const timer = setInterval(() => void probe(), PROBE_EVERY_MS);
    for (const event of ['online', 'offline']) addEventListener(event, onChange);
    void probe();
    return () => {
      clearInterval(timer);
      for (const event of ['online', 'offline']) removeEventListener(event, onChange);
    };
  });
}

export const isOnline = (): boolean => onlineManager.isOnline();

const subscribe = (onChange: () => void): (() => void) => onlineManager.subscribe(onChange);

export const useIsOnline = (): boolean => useSyncExternalStore(subscribe, isOnline);

/** Resolves at once, or when the connection returns. */
export function whenOnline(): Promise<void> {
  if (isOnline()) return Promise.resolve();
  return new Promise((resolve) => {
    const unsubscribe = subscribe(() => {
      unsubscribe();
      resolve();
    });
  });
}
