import type { ReactNode } from 'react';

/** A passage or an entry, as an action on it needs it. */
export interface Found {
  readonly kind: 'passage' | 'entry';
  readonly id: string;
  /** False for a starter entry that no analyst has checked. */
  readonly isCitable: boolean;
  readonly text: string;
  /** Names the source and paragraph, for a button's accessible name. */
  readonly label: string;
}

/** Renders the controls below a passage or an entry. */
export type FoundAction = (found: Found) => ReactNode;
