import { referralNumberOf } from '@safeguard/contracts';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { identificationOf } from '../identification/identification.js';
import { dayIn } from '../mechanism/duration.js';
import type { PrintoutView } from './printout.dto.js';
import type { TextKey, Translation } from './translation.js';

interface Letter {
  readonly file: ReferralFile;
  readonly decision: ReferralRecord<'decision'>;
  readonly name: string | undefined;
  readonly reasons: string | undefined;
  readonly now: Date;
}

/** Deadlines are in the Gregorian calendar, also for a language that defaults to another. An unknown language gets ISO dates. */
function dayInWords(day: string, language: string): string {
  if (Intl.DateTimeFormat.supportedLocalesOf(language).length === 0) return day;
  return new Intl.DateTimeFormat(language, { dateStyle: 'long', calendar: 'gregory', timeZone: 'UTC' }).format(new Date(day));
}

function outcomeOf({ file, decision: { facts } }: Letter): TextKey {
  const gives = file.mechanism.description.steps.find(({ id }) => id === facts.step)?.gives;
  if (gives === undefined) return `letter.step-${facts.outcome}`;
  return facts.outcome === 'positive' ? `letter.${gives}` : 'letter.refused';
}

export function decisionLetter(letter: Letter, { language, direction, texts }: Translation): PrintoutView {
  const { file, decision, name, reasons, now } = letter;
  const { bodies, timeZone } = file.mechanism.description;
  const { reflection, reviewWindow } = identificationOf(file, now);
  // Isolating marks keep a Latin name or number in its place in right-to-left text.
  const isolated = (value: string): string => (direction === 'rtl' ? `\u2068${value}\u2069` : value);
  const filled = (key: TextKey, values: Readonly<Record<string, string>>): string =>
    texts[key].replaceAll(/\{(\w+)\}/g, (_, placeholder: string) => isolated(values[placeholder] ?? ''));
  const dated = (key: TextKey, day: string, more = {}): string => filled(key, { ...more, date: dayInWords(day, language) });

  const outcome = outcomeOf(letter);
  const reflectsThrough = reflection.status === 'running' ? (reflection.through ?? reflection.minimumThrough) : null;
  const review =
    reviewWindow?.isOpen === true && outcome === 'letter.refused'
      ? [reviewWindow.through === null ? texts['letter.review'] : dated('letter.review-until', reviewWindow.through)]
      : [];
  const body = bodies[decision.facts.body]?.title ?? decision.facts.body;
  return {
    language,
    direction,
    title: texts['letter.title'],
    sections: [
      {
        paragraphs: [
          ...(name === undefined ? [] : [isolated(name)]),
          filled('letter.reference', { reference: referralNumberOf(file.referralId) }),
          dated('letter.decided', dayIn(decision.happenedAt, timeZone), { body }),
          texts[outcome],
        ],
      },
      ...(reasons === undefined
        ? []
        : [{ heading: texts['letter.reasons.heading'], paragraphs: [texts['letter.reasons']], quotation: reasons }]),
      {
        heading: texts['letter.next.heading'],
        paragraphs: [
          ...review,
          ...(decision.facts.outcome === 'negative' ? [texts['letter.court']] : []),
          ...(reflectsThrough === null ? [] : [dated('letter.reflection', reflectsThrough)]),
          texts['letter.help'],
        ],
      },
    ],
    blankLine: texts['letter.received'],
  };
}
