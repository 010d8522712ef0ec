import { FACTS, RECURRING_FACTS, pointerSegment } from '@safeguard/contracts';
import type { FactName, Facts, ServiceCode, TravelWindow } from '@safeguard/contracts';
import { readEvidence } from '../evidence/read-evidence.js';
import type { EvidenceInput } from '../evidence/read-evidence.js';
import { factAuthorProblems } from '../../person/facts/who-may-set.js';
import { readPersons } from '../../person/identity/read-persons.js';
import type { PersonInput } from '../../person/identity/read-persons.js';
import type { FieldReading } from '../../person/field-reading.js';
import { readActDetails } from './read-act-details.js';
import type { ActStated } from './read-act-details.js';
import { readCompanionsKnown, readFacts, readPlaces, readServices, readTravelWindow } from '../create/read-return.js';
import type { PlaceOfRisk, ReadingContext } from '../create/read-return.js';

/** A change to a return. Omitted parts stay unchanged, and a fact given as `null` or `unknown` becomes unknown. */
export interface ReturnPatch {
  readonly facts: Facts;
  readonly unknown: readonly FactName[];
  /** Facts that were asked about but could not be answered. They stay unknown, and the question is recorded. */
  readonly asked: readonly FactName[];
  /** Facts that a case system marks as newly answered rather than merely resent. */
  readonly answeredAnew?: readonly FactName[];
  /** Risks that count as new even if the file already holds them. Each is a `yes` in `facts`. */
  readonly happenedAgain: readonly FactName[];
  /** Facts whose latest entry was a mistake. Each reverts to its previous value. */
  readonly enteredInError?: readonly FactName[];
  readonly travelWindow?: TravelWindow | null;
  readonly persons?: readonly PersonInput[];
  /** Whether `persons` lists everybody who travels. A request that only corrects a name leaves this out. */
  readonly companionsKnown?: boolean;
  /** True if the change only corrects data and must not remove or replace any person. */
  readonly correctionOnly?: boolean;
  readonly addedServices?: readonly ServiceCode[];
  readonly placesOfRisk?: readonly PlaceOfRisk[];
  readonly evidence: readonly EvidenceInput[];
  readonly act: ActStated;
  /** A withdrawal of consent to the return, with the persons who withdrew (empty means all) and the day. */
  readonly consentTakenBack?: { readonly saidOn: string; readonly persons: readonly string[] };
  /** Whether the person wants family tracing. It comes from their recorded choice, never from a request. */
  readonly wantsTracing?: boolean;
}

const FIELDS = [
  'facts',
  'asked',
  'answeredAnew',
  'happenedAgain',
  'enteredInError',
  'travelWindow',
  'persons',
  'companionsKnown',
  'correctionOnly',
  'addedServices',
  'placesOfRisk',
  'evidence',
  'act',
];
/** The fields that external users may change: the facts that they establish, and the evidence for them. */
const EXTERNAL_USER_FIELDS = ['facts', 'asked', 'answeredAnew', 'happenedAgain', 'enteredInError', 'evidence', 'act'];
/**
 * The fields allowed when adding evidence. Such a request names no revision. Any change that accompanies a finding is treated as an effect
 * of that finding, not as a user's risk report.
 */
export const EVIDENCE_FIELDS = ['evidence', 'act'];

export const NO_PATCH: ReturnPatch = { facts: {}, unknown: [], asked: [], happenedAgain: [], evidence: [], act: {} };

const isFactName = (value: unknown): value is FactName => typeof value === 'string' && Object.hasOwn(FACTS, value);
/**
 * Whether a fact may be listed as asked. Disclosures may not: they are never asked for, and even their fact names are stored only
 * encrypted.
 */
const isAskable = (value: unknown): value is FactName => isFactName(value) && FACTS[value].kind !== 'disclosure';
const isDanger = (value: unknown): value is FactName => isFactName(value) && RECURRING_FACTS.includes(value);

/** Validators for the fields that list facts by name. */
const ASKABLE = [isAskable, 'a fact that people are asked for'] as const;
const FACT_LIST_FIELDS = {
  asked: ASKABLE,
  answeredAnew: ASKABLE,
  enteredInError: ASKABLE,
  happenedAgain: [isDanger, `one of ${RECURRING_FACTS.join(', ')}`],
} as const;

function splitFacts(reading: FieldReading, value: unknown, at: string, context: ReadingContext): { facts: Facts; unknown: FactName[] } {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    reading.refuse(at, 'is-object', 'must be an object of fact names and values');
    return { facts: {}, unknown: [] };
  }
  const entries = Object.entries(value as Record<string, unknown>);
  const given = Object.fromEntries(entries.filter(([, stated]) => stated !== null && stated !== 'unknown'));
  const cleared = entries.filter(([, stated]) => stated === null || stated === 'unknown').map(([name]) => name);
  for (const name of cleared.filter((each) => !isFactName(each))) {
    reading.refuse(`${at}/${pointerSegment(name)}`, 'fact-name', 'is not a known fact');
  }
  reading.refuseAll(at, factAuthorProblems(cleared, context.roles));
  return { facts: readFacts(reading, given, at, context), unknown: cleared as FactName[] };
}

function readNames(
  reading: FieldReading,
  fields: Record<string, unknown>,
  field: keyof typeof FACT_LIST_FIELDS,
  { roles }: ReadingContext,
): FactName[] {
  const [isAllowed, expected] = FACT_LIST_FIELDS[field];
  const readName = (entry: unknown, where: string): FactName | undefined => {
    const name = reading.where(entry, where, isAllowed, 'fact-name', expected);
    for (const { rule, detail } of name === undefined ? [] : factAuthorProblems([name], roles)) reading.refuse(where, rule, detail);
    return name;
  };
  return [...new Set(reading.field(fields, field, '', (list, at) => reading.list(list, at, Object.keys(FACTS).length, readName)))];
}

/** Parses a change. `context.window` is the current travel window. */
export function readPatch(
  reading: FieldReading,
  body: unknown,
  context: ReadingContext & { readonly window: TravelWindow | null; readonly outsider: boolean },
  known: readonly string[] = FIELDS,
): ReturnPatch {
  const fields = reading.object(body, '', known) ?? {};
  if (context.outsider) {
    for (const name of Object.keys(fields).filter((each) => known.includes(each) && !EXTERNAL_USER_FIELDS.includes(each))) {
      reading.refuse(`/${name}`, 'not-yours', 'can be changed only by the authority');
    }
  }
  const window = fields['travelWindow'];
  const travelWindow =
    window === undefined ? undefined : window === null ? null : readTravelWindow(reading, window, '/travelWindow', context.window);
  const latestTravel = (travelWindow === undefined ? context.window : travelWindow)?.latest ?? null;
  const persons = reading.field(fields, 'persons', '', (list, at) => readPersons(reading, list, at, context.today));
  const companionsKnown = readCompanionsKnown(reading, fields, persons, '');
  if (fields['companionsKnown'] !== undefined && persons === undefined)
    reading.refuse('/companionsKnown', 'persons', 'must be sent together with persons');
  const correctionOnly = reading.field(fields, 'correctionOnly', '', (flag, at) => reading.boolean(flag, at));
  const addedServices = reading.field(fields, 'addedServices', '', (list, at) => readServices(reading, list, at));
  const placesOfRisk = reading.field(fields, 'placesOfRisk', '', (list, at) => readPlaces(reading, list, at));
  const stated = reading.field(fields, 'facts', '', (facts, at) => splitFacts(reading, facts, at, context)) ?? { facts: {}, unknown: [] };
  const happenedAgain = readNames(reading, fields, 'happenedAgain', context);
  return {
    // A reported recurrence overrides an old value that a case system sends in the same request. The request is not rejected.
    facts: { ...stated.facts, ...Object.fromEntries(happenedAgain.map((name) => [name, 'yes'])) },
    unknown: stated.unknown.filter((name) => !happenedAgain.includes(name)),
    happenedAgain,
    asked: readNames(reading, fields, 'asked', context),
    answeredAnew: readNames(reading, fields, 'answeredAnew', context),
    ...(fields['enteredInError'] === undefined ? {} : { enteredInError: readNames(reading, fields, 'enteredInError', context) }),
    ...(travelWindow === undefined ? {} : { travelWindow }),
    ...(persons === undefined ? {} : { persons }),
    ...(typeof fields['companionsKnown'] === 'boolean' ? { companionsKnown } : {}),
    ...(correctionOnly === undefined ? {} : { correctionOnly }),
    ...(addedServices === undefined ? {} : { addedServices }),
    ...(placesOfRisk === undefined ? {} : { placesOfRisk }),
    evidence: reading.field(fields, 'evidence', '', (list, at) => readEvidence(reading, list, at, { ...context, latestTravel })) ?? [],
    act: reading.field(fields, 'act', '', (act, at) => readActDetails(reading, act, at)) ?? {},
  };
}
