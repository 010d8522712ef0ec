import type { ReactNode } from 'react';

/**
 * `neutral`: not started, or over. `info`: in progress. `action`: ready for the user's decision.
 * `waiting`: depends on another party. `success`: done or confirmed.
 * `danger`: an adverse finding or a failure. `critical`: needs action now.
 */
export type Tone = 'neutral' | 'info' | 'action' | 'waiting' | 'success' | 'danger' | 'critical';

/** Shows a status as text. The colour conveys no extra information. The styles are in `shell/status.css`. */
export function StatusBadge({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) {
  return (
    <span className="status" data-tone={tone}>
      {children}
    </span>
  );
}
