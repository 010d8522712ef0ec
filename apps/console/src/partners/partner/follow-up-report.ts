import type { components } from '../../shared/api/schema.js';
import { deviceTimeToInstant } from '../../shared/ui/date-time-field.js';

type Report = components['schemas']['FollowUpReportDto'];
export type Service = components['schemas']['DeliveredDto']['service'];

const LIFE = ['stable', 'fragile', 'none', 'n/a'] as const;
const LEGAL = ['done', 'running', 'blocked', 'n/a'] as const;

/** The required questions, as in docs/concepts/follow-up.md. No answer is preselected, least of all "safe". */
export const QUESTIONS = {
  contact: ['in-person', 'call', 'message', 'not-reached', 'declined'],
  safety: ['safe', 'threatened', 'contacted-by-traffickers', 'harmed', 'unknown'],
  signs: ['none', 'suspected', 'confirmed', 'unknown'],
  wish: ['go-on', 'less', 'stop'],
} as const;

/** Optional questions that help to plan support. */
export const OPTIONAL_QUESTIONS = {
  housing: LIFE,
  income: LIFE,
  healthCare: LIFE,
  psychosocial: LIFE,
  school: LIFE,
  documents: LEGAL,
  compensation: LEGAL,
  proceedings: LEGAL,
  rating: ['1', '2', '3', '4', '5'],
  action: ['none', 'more-support', 'case-conference', 'protection-transfer'],
} as const;
export const DELIVERED = ['yes', 'partly', 'no'] as const;

type AllQuestions = typeof QUESTIONS & typeof OPTIONAL_QUESTIONS;
export type Question = keyof AllQuestions;
export type Answers = { readonly [Q in Question]?: AllQuestions[Q][number] | undefined } & {
  /** When the person was reached, by this device's clock. */
  readonly hour?: string;
  readonly measures?: Report['measures'];
  readonly delivered?: { readonly [S in Service]?: (typeof DELIVERED)[number] | undefined };
};

/**
 * Builds the report once enough is answered. If the person was not reached, all other answers are dropped, so that the server cannot reject
 * the report days later. `asked` are the safety plan's services.
 */
export function reportOf(
  { contact, safety, signs, rating, delivered = {}, hour = '', ...rest }: Answers,
  asked: readonly Service[],
): Report | undefined {
  if (contact === 'not-reached') return { contact, safety: 'unknown', retrafficking: 'unknown' };
  if (contact === undefined || safety === undefined || signs === undefined) return undefined;
  // A report of danger or a wish to stop needs no time and no other answer, and is not rejected for a mistyped year.
  const isDated = hour.startsWith('20');
  const isSafe = safety === 'safe' && signs === 'none' && rest.action !== 'protection-transfer';
  const isChecked = contact === 'declined' || asked.every((code) => rest.measures?.some(({ service }) => service === code));
  if (!(isDated && isChecked) && isSafe && rest.wish !== 'stop') return undefined;
  const services = (Object.keys(delivered) as Service[]).flatMap((service) => {
    const given = delivered[service];
    return given === undefined ? [] : [{ service, delivered: given }];
  });
  const known = Object.fromEntries(Object.entries(rest).filter(([, answer]) => answer !== undefined));
  return {
    contact,
    safety,
    retrafficking: signs,
    ...(isDated ? { happenedAt: deviceTimeToInstant(hour) } : {}),
    ...known,
    ...(rating === undefined ? {} : { rating: Number(rating) }),
    ...(services.length === 0 ? {} : { services }),
  };
}
