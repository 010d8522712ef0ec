import { searchCompounds } from '../identity-vault/search-words.js';
import type { ReturnInput } from '../planned-return/read-return.js';

const PASSED_OVER =
  'rows without a file number, and without a name with a birth date, count as on file where all that is read equals an earlier row: ' +
  'if they are other people, give them a fileNumber, or send them under another source. The first is row ';

const hasNumber = ({ externalReferences }: ReturnInput): boolean => externalReferences.some(({ system }) => !system.startsWith('import:'));

const tellsWho = ({ persons }: ReturnInput): boolean =>
  persons.some(({ identity = {} }) => searchCompounds(identity).some(({ identifying }) => identifying));

/**
 * The warnings of a file once these rows are passed as on file. A column that is not read may tell two people apart, or be the day of the
 * export, by which a whole register would be registered again: only the sender knows, and is asked once.
 */
export function withPassedOver(
  warnings: readonly string[],
  known: readonly { readonly row: number; readonly input: ReturnInput }[],
): string[] {
  if (warnings.some((warning) => warning.startsWith(PASSED_OVER))) return [...warnings];
  const first = known.find(({ input }) => !hasNumber(input) && !tellsWho(input));
  return first === undefined ? [...warnings] : [...warnings, `${PASSED_OVER}${String(first.row)}`];
}
