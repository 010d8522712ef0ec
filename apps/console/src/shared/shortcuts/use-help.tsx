import { lazy, Suspense, useCallback, useState } from 'react';
import type { ReactNode } from 'react';
import { useShortcuts } from './shortcuts.js';

const Help = lazy(() => import('./help.js'));

/** Enables the shortcuts and provides their help dialog. */
export function useHelp(): { readonly help: () => void; readonly shown: ReactNode } {
  const [isShown, setShown] = useState(false);
  const help = useCallback(() => setShown(true), []);
  useShortcuts(help);
  const shown = isShown && (
    <Suspense>
      <Help close={() => setShown(false)} />
    </Suspense>
  );
  return { help, shown };
}
