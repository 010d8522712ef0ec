import { daysBetween, isDay } from '@safeguard/contracts';
import type { FieldProblem } from '@safeguard/contracts';
import { isRegistered, mustBeIndependent } from './linked-kind.js';
import type { AskedRecord, FieldMessage, PageField } from './request-page.js';

type Values = ReadonlyMap<string, readonly string[]>;

/** Where a rule of evidence (`read-evidence.ts`) shows on the page. */
const FIELDS: readonly (readonly [end: RegExp, field: PageField, message: FieldMessage])[] = [
  [/\/validFrom$/, 'date', 'wrongDate'],
  [/\/validUntil$/, 'until', 'wrongDate'],
  [/\/name$/, 'name', 'missing'],
  [/\/organisation$/, 'body', 'missing'],
  [/\/registerNumber$/, 'register', 'missing'],
  [/\/persons/, 'person', 'missing'],
  [/\/outcome$/, 'outcome', 'missing'],
];

const AFFIRMATIONS: readonly PageField[] = ['truth', 'independent'];

/** Who gives two answers to one question has given none. */
function said(values: Values, name: PageField): string {
  const [only = '', ...more] = values.get(name) ?? [];
  return more.length === 0 ? only.trim() : '';
}

/** Where the page offers no choice, a finding is about all who were asked about; a form that was opened earlier still has one. */
function chosenPersons(values: Values, { persons, isWithheld }: AskedRecord): string[] {
  const all = persons.map(({ personRef }) => personRef);
  const chosen = all.filter((personRef) => values.get('person')?.includes(personRef));
  return isWithheld && chosen.length === 0 ? all : chosen;
}

/** No wrong month or year is this near, and whoever is asked back has to attach the file again. */
const RECENT_DAYS = 14;

/**
 * A favourable paper of a later day answers a finding, so a slip in the year would void it. Asked whatever is on file: the issuer
 * learns nothing of that.
 */
export function dateToConfirm(values: Values, { today }: AskedRecord): string | undefined {
  const date = said(values, 'date');
  return said(values, 'outcome') === 'adverse' && isDay(date) && daysBetween(date, today) > RECENT_DAYS ? date : undefined;
}

/** What the page asks for and the form leaves out. */
export function missingFields(values: Values, asked: AskedRecord): Map<PageField, FieldMessage> {
  const needed: PageField[] = ['outcome', 'date', 'name', 'body', 'truth'];
  if ((values.get('until') ?? []).length > 1) needed.push('until');
  if (isRegistered(asked.issuerRole)) needed.push('register');
  if (mustBeIndependent(asked.issuerRole)) needed.push('independent');
  const missing = needed.filter((name) => (AFFIRMATIONS.includes(name) ? said(values, name) !== 'yes' : said(values, name) === ''));
  // A record that names nobody would concern everybody on the case.
  if (asked.persons.length > 0 && chosenPersons(values, asked).length === 0) missing.push('person');
  const mistakes = new Map<PageField, FieldMessage>(missing.map((name) => [name, 'missing']));
  const old = dateToConfirm(values, asked);
  if (old !== undefined && said(values, 'confirmedDate') !== old) mistakes.set('confirmedDate', 'oldDate');
  return mistakes;
}

export function mistakesOf(problems: readonly FieldProblem[]): Map<PageField, FieldMessage> {
  return new Map(
    problems.map(({ pointer }) => {
      const [, field, message] = FIELDS.find(([end]) => end.test(pointer)) ?? [undefined, 'outcome' as const, 'missing' as const];
      return [field, message];
    }),
  );
}

/** The form as a record of evidence; kinds, role, partner and the choice of persons are what was asked, whatever was sent. */
export function recordOf(values: Values, asked: AskedRecord, partnerId: string | null): Readonly<Record<string, unknown>> {
  const persons = chosenPersons(values, asked);
  const register = said(values, 'register');
  const until = said(values, 'until');
  return {
    kinds: asked.kinds,
    issuerRole: asked.issuerRole,
    basis: 'issued',
    outcome: said(values, 'outcome'),
    validFrom: said(values, 'date'),
    ...(until === '' ? {} : { validUntil: until }),
    issuer: {
      name: said(values, 'name'),
      organisation: said(values, 'body'),
      ...(register === '' ? {} : { registerNumber: register }),
      ...(partnerId === null ? {} : { partnerId }),
    },
    ...(persons.length === 0 ? {} : { persons }),
  };
}
