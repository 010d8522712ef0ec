/**
 * The questions that a partner may ask before it confirms or declines. They are coded, so that nobody writes free text about the person.
 */
export const QUESTIONS = ['funding', 'advance-payment', 'interpreter', 'medicine', 'escort', 'dates-flexible'] as const;
export type Question = (typeof QUESTIONS)[number];

export const NOTE_ANSWERS = ['yes', 'no', 'not-known', 'accepted', 'refused'] as const;
export type NoteAnswer = (typeof NOTE_ANSWERS)[number];

/** The source of a note that a partner without an account gave by phone or on paper: who said it, how, and to which liaison. */
export interface RelayedNote {
  readonly said: {
    readonly partnerId: string;
    readonly saidBy: string;
    readonly channel: 'phone' | 'paper' | 'in-person';
    readonly numberCalled?: string;
    readonly document?: string;
  };
  readonly recorder: { readonly organisation: string; readonly person?: string };
}

/** Whether the reply fits the kind of note: a counter-offer is accepted or refused, and a question takes the other values. */
export function isAnswerTo(kind: 'question' | 'counter-offer', answer: NoteAnswer): boolean {
  return (answer === 'accepted' || answer === 'refused') === (kind === 'counter-offer');
}
