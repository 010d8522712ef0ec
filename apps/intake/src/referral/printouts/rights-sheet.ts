import type { PrintoutView } from './printout.dto.js';
import type { Translation } from './translation.js';

/**
 * A referral records which version of the rights sheet was explained. Increment the version when the meaning of the English text changes.
 */
export const RIGHTS_SHEET_VERSION = '1';

const TOPICS = ['choice', 'help', 'time', 'justice', 'stay', 'data'] as const;

export const rightsSheet = ({ language, direction, texts }: Translation): PrintoutView => ({
  language,
  direction,
  title: texts['rights.title'],
  sections: [
    { paragraphs: [texts['rights.intro'], texts['rights.safety']] },
    ...TOPICS.map((topic) => ({ heading: texts[`rights.${topic}.heading`], paragraphs: [texts[`rights.${topic}`]] })),
  ],
  blankLine: texts['rights.contact'],
});
