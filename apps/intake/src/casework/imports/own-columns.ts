import { FACTS, WARNINGS } from '@safeguard/contracts';
import type { FactDeclaration, FactName } from '@safeguard/contracts';
import { countryOf } from './import-codes.js';
import type { Column, ReadCell } from './row-draft.js';

const day =
  (edge: 'earliest' | 'latest'): ReadCell =>
  (row, cell, column) => {
    const value = row.day(cell, column);
    if (value !== undefined) row.window[edge] = value;
    row.from(`/travelWindow/${edge}`, column);
    row.from('/travelWindow', column);
  };

function valueOf(declaration: FactDeclaration, cell: string): unknown {
  switch (declaration.kind) {
    case 'integer':
      return /^\d{1,3}$/.test(cell) ? Number(cell) : cell;
    case 'country':
      return countryOf(cell) ?? cell;
    case 'countries':
      return cell.split(/[;|]/).map((part) => countryOf(part.trim()) ?? part.trim());
    case 'languages':
    case 'set':
      return cell.split(/[;|]/).map((part) => part.trim());
    default:
      return cell;
  }
}

/** Her refusal, or something that she lacks. An income rests on no paper, so the warnings do not list it. */
const warnsByNo = (name: FactName): boolean => name === 'incomePlan' || WARNINGS.get(name)?.includes('no') === true;

/** A fact of the vocabulary as a column of its own. A `no` that would reassure is only a hint: it may be a box that nobody ticked. */
const fact =
  (name: FactName): ReadCell =>
  (row, cell, column) => {
    if (cell === 'no' && !warnsByNo(name)) row.hint(name, 'no', column);
    else if (cell !== 'unknown') row.fact(name, valueOf(FACTS[name], cell), column);
  };

const isTabular = (name: FactName): boolean => FACTS[name].kind !== 'places';

/** Columns of our own beside those of a standard: destination, dates, basis, and the authority's file number. */
export const OWN_COLUMNS: readonly Column[] = [
  { name: 'travelEarliest', read: day('earliest') },
  { name: 'travelLatest', read: day('latest') },
  {
    name: 'fileNumber',
    aliases: ['externalReference', 'cas_CaseNumber'],
    read: (row, cell, column) => {
      row.references.push({ system: 'file', number: cell });
      row.from('/externalReferences/0/number', column);
    },
  },
  ...(Object.keys(FACTS) as FactName[])
    // CTDC has a column `gender` of its own; its values are told apart there.
    .filter((name) => isTabular(name) && name !== 'gender')
    .map((name) => ({ name, read: fact(name) })),
];
