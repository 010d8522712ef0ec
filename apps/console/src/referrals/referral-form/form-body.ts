import type { components } from '../../shared/api/schema.js';
import type { FormValues } from '../../shared/form/fields.js';
import { withYearFirst } from '../../shared/form/typed-day.js';

export type FormBody = components['schemas']['ReferralFormDto'];
type Identity = NonNullable<FormBody['identity']>;
type Name = NonNullable<Identity['names']>[number];

export const nameInFull = ({ given, family, full }: Name): string => full ?? [given, family].join(' ').trim();

interface Details {
  readonly identity?: { readonly names?: readonly Name[] } | null | undefined;
  readonly urgency?: readonly string[] | null | undefined;
}

/** Converts recorded details to the form's shape, which has one name field and a checkbox for "nothing is urgent". */
export const toFormShape = <Recorded extends Details>(details: Recorded) => ({
  ...details,
  identity: { ...details.identity, names: details.identity?.names?.map((name) => ({ full: nameInFull(name) })) },
  urgency: details.urgency?.length === 0 ? ['none'] : details.urgency,
});

/** The API takes an empty list for "nothing is urgent". */
const withUrgency = (body: Record<string, unknown>): Record<string, unknown> =>
  Array.isArray(body['urgency']) ? { ...body, urgency: body['urgency'].filter((each) => each !== 'none') } : body;

/** "Nothing is urgent" and an urgent need are mutually exclusive. The one ticked last wins. */
export function withOneUrgency(values: FormValues): FormValues {
  const ticked = (values['urgency'] ?? []) as readonly string[];
  return { ...values, urgency: ticked.at(-1) === 'none' ? ['none'] : ticked.filter((each) => each !== 'none') };
}

function toBody(fields: Record<string, unknown>): Partial<FormBody> {
  const body = withUrgency(fields) as Partial<FormBody>;
  const { identity } = body;
  return identity?.birthDate === undefined ? body : { ...body, identity: { ...identity, birthDate: withYearFirst(identity.birthDate) } };
}

/** Builds the submission from the form's fields. A child is referred without consent, and rights count only if they were explained. */
export function submissionOf(
  fields: Record<string, unknown>,
  sheet: { readonly sheetVersion: string; readonly language: string },
): FormBody {
  const { rights, emergencyBed, ...body } = toBody(fields);
  const bed = emergencyBed?.personAgrees === true && { emergencyBed };
  return { consent: 'child', ...body, ...bed, ...(rights?.understood !== undefined && { rights: { ...sheet, ...rights } }) } as FormBody;
}

interface Corrected {
  readonly identity: Identity | null;
}

/** The value sent for each field that the user can clear. Fields not listed here can only be replaced. */
const CLEARED_VALUES: Readonly<Record<string, object>> = {
  identity: {},
  nationalities: [],
  exploitationTypes: [],
  places: [],
  screening: {},
  urgency: [],
};

/** A correction replaces the whole identity, so it includes the parts that the form does not show. */
export function correctionOf(
  fields: Record<string, unknown>,
  changed: readonly string[],
  { identity: before }: Corrected,
): Partial<FormBody> {
  const emptied = Object.fromEntries(Object.entries(CLEARED_VALUES).filter(([name]) => changed.includes(name)));
  const { identity: edited, ...body } = toBody({ ...emptied, ...fields });
  if (edited === undefined) return body;
  const [first, ...otherNames] = before?.names ?? [];
  const [name] = edited.names ?? [];
  const isUnchanged = first !== undefined && name?.full === nameInFull(first);
  const names = [...(isUnchanged ? [first] : (edited.names ?? [])), ...otherNames];
  const contact = { ...before?.contact, safeWay: edited.contact?.safeWay };
  const hasContact = Object.values<unknown>(contact).some((value) => value !== undefined);
  const identity = { ...before, birthDate: undefined, documents: undefined, ...edited, names, contact: hasContact ? contact : undefined };
  return { ...body, identity: identity as Identity };
}
