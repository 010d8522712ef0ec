import { createRoot } from 'react-dom/client';
import type { ScreenOf } from './ahead.js';
import { App } from './app.js';
import { makeReady } from './console.js';
import { holdFocus } from './held-focus.js';
import { startLanguage } from './language.js';

export async function start(place: HTMLElement, ahead: Promise<ScreenOf | undefined>): Promise<void> {
  const [first] = await Promise.all([ahead, startLanguage()]);
  // What could not be fetched is fetched again where the console can say so.
  if (first !== undefined) await makeReady(first).catch(() => undefined);
  holdFocus();
  createRoot(place).render(<App />);
}
