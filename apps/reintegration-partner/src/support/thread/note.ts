/** What a partner may ask before it answers; coded, so that nobody writes about the person. */
export const QUESTIONS = ['funding', 'advance-payment', 'interpreter', 'medicine', 'escort', 'dates-flexible'] as const;
export type Question = (typeof QUESTIONS)[number];

export const NOTE_ANSWERS = ['yes', 'no', 'not-known', 'accepted', 'refused'] as const;
export type NoteAnswer = (typeof NOTE_ANSWERS)[number];

/** What a partner without an account said by telephone or on paper: who said it, how, and to which liaison. */
export interface Told {
  readonly said: {
    readonly partnerId: string;
    readonly saidBy: string;
    readonly channel: 'phone' | 'paper' | 'in-person';
    readonly numberCalled?: string;
    readonly document?: string;
  };
  readonly recorder: { readonly organisation: string; readonly person?: string };
}

/** A question is answered, a counter-offer is accepted or not. */
export function isAnswerTo(kind: 'question' | 'counter-offer', answer: NoteAnswer): boolean {
  return (answer === 'accepted' || answer === 'refused') === (kind === 'counter-offer');
}
