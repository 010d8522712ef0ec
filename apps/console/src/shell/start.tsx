import { createRoot } from 'react-dom/client';
import type { FirstScreen } from './prefetch.js';
import { App, queries } from './app.js';
import { preloadScreen } from './console.js';
import { startFocusRecovery } from './focus-recovery.js';
import { preloadSession } from './session.js';
import { startLanguage } from '../shared/app/language.js';
import { keepOverlongText } from '../shared/form/length-limit.js';

export async function start(container: HTMLElement, { user, screen }: FirstScreen): Promise<void> {
  const session = user.then((found) => found && preloadSession(queries)).catch(() => undefined);
  const [first] = await Promise.all([screen, startLanguage()]);
  // Whatever fails to load here is retried once the console can show the error.
  await Promise.allSettled([session, first && preloadScreen(first)]);
  startFocusRecovery();
  keepOverlongText();
  createRoot(container).render(<App />);
}
