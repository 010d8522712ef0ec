import { createRoot } from 'react-dom/client';
import type { ScreenOf } from './prefetch.js';
import { App } from './app.js';
import { makeReady } from './console.js';
import { holdFocus } from './focus-recovery.js';
import { startLanguage } from '../shared/app/language.js';

export async function start(place: HTMLElement, ahead: Promise<ScreenOf | undefined>): Promise<void> {
  const [first] = await Promise.all([ahead, startLanguage()]);
  // What could not be fetched is fetched again where the console can say so.
  if (first !== undefined) await makeReady(first).catch(() => undefined);
  holdFocus();
  createRoot(place).render(<App />);
}
