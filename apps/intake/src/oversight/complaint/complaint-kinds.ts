export const SUBJECTS = ['escort', 'officer', 'partner', 'adviser', 'other'] as const;
export type Subject = (typeof SUBJECTS)[number];

/** `handled` closes an urgent request, which is neither upheld nor rejected. */
export const OUTCOMES = ['upheld', 'not-upheld', 'referred', 'withdrawn', 'handled'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** The entries that a monitor can add and retract. The sender sees only replies. */
export const MONITOR_ENTRIES = ['reply', 'note', 'consent'] as const;
export const ENTRY_KINDS = ['message', ...MONITOR_ENTRIES, 'closing'] as const;
export type EntryKind = (typeof ENTRY_KINDS)[number];

/** Whether an urgent request from a card stopped an open return. */
export const EFFECTS = ['stopped', 'not-stopped'] as const;
export type Effect = (typeof EFFECTS)[number];

/** The size limits of an entry, in characters. */
export const LONGEST_TEXT = 20_000;
export const LONGEST_CONTACT = 500;

/** The encrypted part of an entry. */
export interface EntryContent {
  readonly text: string;
  readonly contact?: string | undefined;
}

/** What a receipt shows. It never includes what the sender wrote. */
export interface Progress {
  readonly outcome: Outcome | null;
  /** A reply has no text if its key is lost. */
  readonly replies: readonly { readonly at: Date; readonly text: string | undefined }[];
}
