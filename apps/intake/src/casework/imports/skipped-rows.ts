import { searchCompounds } from '../../vault/identity-vault/search-words.js';
import type { ReturnInput } from '../../registration/create/read-return.js';

const PASSED_OVER =
  'rows without a file number, and without a name with a birth date, count as on file where all that is read equals an earlier row: ' +
  'if they are other people, give them a fileNumber, or send them under another source. The first is row ';

export const MAY_BE_ANOTHER = {
  column: 'fileNumber',
  rule: 'may-be-another',
  detail: 'is missing, and the row equals one of an earlier file without saying who it is: if it is another person, give it a number',
};

/** Where rows are known that have no number of their own. */
export const unnumberedOf = (source: string): string => `import:${source}`;

const hasNumber = ({ externalReferences }: ReturnInput): boolean => externalReferences.some(({ system }) => !system.startsWith('import:'));

const tellsWho = ({ persons }: ReturnInput): boolean =>
  persons.some(({ identity = {} }) => searchCompounds(identity).some(({ identifying }) => identifying));

/** Whether an equal row may be about somebody else. */
export const mayBeAnybody = (input: ReturnInput): boolean => !hasNumber(input) && !tellsWho(input);

/**
 * The warnings of a file once these rows are passed as on file. A column that is not read may tell two people apart, or be the day of the
 * export, by which a whole register would be registered again: only the sender knows, and is asked once.
 */
export function withPassedOver(warnings: readonly string[], [first]: readonly number[]): string[] {
  return first === undefined ? [...warnings] : [...warnings, `${PASSED_OVER}${String(first)}`];
}
