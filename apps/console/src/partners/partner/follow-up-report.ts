import type { components } from '../../shared/api/schema.js';
import { instantOfOwn } from '../../shared/ui/hour-field.js';

type Report = components['schemas']['FollowUpReportDto'];
export type Service = components['schemas']['DeliveredDto']['service'];

const LIFE = ['stable', 'fragile', 'none', 'n/a'] as const;
const LEGAL = ['done', 'running', 'blocked', 'n/a'] as const;

/** What has to be known, in the words of docs/concepts/follow-up.md; nothing is chosen beforehand, least of all "safe". */
export const QUESTIONS = {
  contact: ['in-person', 'call', 'message', 'not-reached', 'declined'],
  safety: ['safe', 'threatened', 'contacted-by-traffickers', 'harmed', 'unknown'],
  signs: ['none', 'suspected', 'confirmed', 'unknown'],
  wish: ['go-on', 'less', 'stop'],
} as const;

/** What helps to help, for whoever has the time. */
export const MORE = {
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

type Asked = typeof QUESTIONS & typeof MORE;
export type Question = keyof Asked;
export type Answers = { readonly [Q in Question]?: Asked[Q][number] | undefined } & {
  /** When the person was reached, by the clock of this device. */
  readonly hour?: string;
  readonly delivered?: { readonly [S in Service]?: (typeof DELIVERED)[number] | undefined };
};

/**
 * The report, once enough is known. Of somebody whom nobody reached nothing is: whatever was answered before that became clear is left out,
 * and the server, which may read it days later, refuses nothing.
 */
export function reportOf({ contact, safety, signs, rating, delivered = {}, hour = '', ...rest }: Answers): Report | undefined {
  if (contact === 'not-reached') return { contact, safety: 'unknown', retrafficking: 'unknown' };
  if (contact === undefined || safety === undefined || signs === undefined) return undefined;
  // Danger and her no wait for no hour, and are not refused for a mistyped year.
  const isDated = hour.startsWith('20');
  const isWell = safety === 'safe' && signs === 'none' && rest.action !== 'protection-transfer';
  if (!isDated && isWell && rest.wish !== 'stop') return undefined;
  const services = (Object.keys(delivered) as Service[]).flatMap((service) => {
    const given = delivered[service];
    return given === undefined ? [] : [{ service, delivered: given }];
  });
  const known = Object.fromEntries(Object.entries(rest).filter(([, answer]) => answer !== undefined));
  return {
    contact,
    safety,
    retrafficking: signs,
    ...(isDated ? { happenedAt: instantOfOwn(hour) } : {}),
    ...known,
    ...(rating === undefined ? {} : { rating: Number(rating) }),
    ...(services.length === 0 ? {} : { services }),
  };
}
