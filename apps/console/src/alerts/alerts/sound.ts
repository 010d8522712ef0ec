import { useEffect, useRef } from 'react';
import type { Alert } from './alert-card.js';
import { isNewSince } from './new-alerts.js';

const ASKED_EVERY_MS = 15_000;
const KEPT = 'alert-sound';
// eslint-disable-next-line no-restricted-globals -- a setting, and nothing about anybody
const settings = localStorage;

/** Off unless somebody wants it. */
export const hasSound = (): boolean => settings.getItem(KEPT) === 'on';
export const chooseSound = (isOn: boolean): void => settings.setItem(KEPT, isOn ? 'on' : 'off');

/** Two short tones, the second higher; made here, so that nothing has to be fetched for it. */
export function ring(): void {
  const context = new AudioContext();
  for (const [turn, frequency] of [660, 880].entries()) {
    const tone = context.createOscillator();
    const volume = context.createGain();
    const start = context.currentTime + turn * 0.18;
    tone.frequency.value = frequency;
    volume.gain.setValueAtTime(0.15, start);
    volume.gain.exponentialRampToValueAtTime(0.001, start + 0.16);
    tone.connect(volume).connect(context.destination);
    tone.start(start);
    tone.stop(start + 0.17);
  }
  setTimeout(() => void context.close(), 1_000);
}

/** Rings when an alert comes into a list that was there before it. No news reaches a hidden tab: one that is to ring has to `ask`. */
export function useRing(list: string, alerts: readonly Alert[] | undefined, ask: () => unknown): void {
  const last = useRef<{ readonly list: string; readonly alerts: readonly Alert[] }>(undefined);
  useEffect(() => {
    if (alerts === undefined) return;
    const before = last.current?.list === list ? last.current.alerts : alerts;
    if (alerts.some((alert) => isNewSince(before, alert)) && hasSound()) ring();
    last.current = { list, alerts };
  }, [list, alerts]);
  useEffect(() => {
    const asking = setInterval(() => document.hidden && hasSound() && ask(), ASKED_EVERY_MS);
    return () => clearInterval(asking);
  }, [ask]);
}
