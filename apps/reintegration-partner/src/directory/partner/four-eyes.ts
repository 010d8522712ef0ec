import type { PartnerStanding } from '../../matching/candidate.js';
import type { PartnerPlace } from './partner-view.js';

/** What two operators agreed to when they vetted a partner. */
interface Trust extends Omit<PartnerStanding, 'status'> {
  readonly contactEmail: string | null;
  readonly contactPhone: string | null;
  readonly hasAccount: boolean;
  readonly childLicensed: boolean;
  readonly childPolicy: boolean;
  readonly childStaffVetted: boolean;
}
type FieldName = keyof Trust;
type Trusted = Trust & { readonly places: readonly PartnerPlace[] };

/** Without `placeId` a further one. */
export type StatedPlace = Partial<PartnerPlace> & Pick<PartnerPlace, 'country' | 'label'> & { readonly moved?: boolean };

/** What an operator sends, as far as it is about trust. */
export interface PartnerChange extends Partial<Trust> {
  places?: readonly StatedPlace[];
}

/** What one operator wants said of a partner that is or was vetted, until a second one agrees. */
export interface Proposed extends Partial<Trust> {
  /** Places that receive people in other districts than before. */
  readonly places?: readonly Pick<PartnerPlace, 'placeId' | 'premises'>[];
}

const DAYS: readonly FieldName[] = [
  'vettingExpiresOn',
  'registrationExpiresOn',
  'codeOfConductOn',
  'dataProtectionUntil',
  'conflictDeclaredOn',
];
const REACHED: readonly FieldName[] = ['contactEmail', 'contactPhone', 'hasAccount'];
const FOR_CHILDREN: readonly FieldName[] = ['childLicensed', 'childPolicy', 'childStaffVetted'];

/** Whether it lets people be handed to somebody to whom two operators never agreed. What narrows trust is never held up. */
function widens(before: Trusted, name: FieldName, value: unknown): boolean {
  if (value === undefined || value === null) return false;
  if (DAYS.includes(name)) return (value as string) > ((before[name] as string | null) ?? '');
  if (FOR_CHILDREN.includes(name)) return value === true && before[name] !== true;
  if (REACHED.includes(name)) return value !== before[name];
  return name === 'conflicts' && before.conflicts.some((known) => !(value as readonly string[]).includes(known));
}

const leaves = (before: readonly string[], after: readonly string[]): boolean =>
  before.length === 0 ? after.length > 0 : before.some((district) => !after.includes(district));

/**
 * A change of a vetted partner in two parts: what one operator says alone, and what waits for a second one. A place that leaves a
 * district receives people in both until then: nobody is sent near a place of risk on one person's word. One that names none
 * is near every place of risk, so its first districts wait too. A new conflict counts at once, also beside the end of another.
 */
export function inTwoParts(before: Trusted, { places, ...fields }: PartnerChange): { now: PartnerChange; waits: Proposed } {
  const entries = Object.entries(fields) as [FieldName, unknown][];
  const waiting = entries.filter(([name, value]) => widens(before, name, value));
  const now: PartnerChange = {
    ...(fields.conflicts && { conflicts: [...new Set([...before.conflicts, ...fields.conflicts])] }),
    ...Object.fromEntries(entries.filter((entry) => !waiting.includes(entry))),
  };
  const left = (places ?? []).flatMap(({ placeId, premises }) => {
    if (premises == null) return [];
    const known = before.places.find((place) => place.placeId === placeId);
    return known !== undefined && leaves(known.premises, premises) ? [{ known, premises }] : [];
  });
  const both = (placeId: string | undefined): { premises?: string[] } => {
    const moved = left.find(({ known }) => known.placeId === placeId);
    if (moved === undefined) return {};
    return { premises: moved.known.premises.length === 0 ? [] : [...new Set([...moved.known.premises, ...moved.premises])] };
  };
  if (places !== undefined) now.places = places.map((place) => ({ ...place, ...both(place.placeId) }));
  const moves = left.map(({ known: { placeId }, premises }) => ({ placeId, premises }));
  return { now, waits: { ...Object.fromEntries(waiting), ...(moves.length === 0 ? {} : { places: moves }) } };
}

/** Of one that is vetted no longer only that waits which reaches the people it has: two look at the rest before it gets others. */
export function inTwoPartsUnvetted(before: Trusted, change: PartnerChange): ReturnType<typeof inTwoParts> {
  const entries = Object.entries(change) as [FieldName, unknown][];
  const guarded = entries.filter(([name]) => name === 'conflicts' || REACHED.includes(name));
  const { now, waits } = inTwoParts(before, Object.fromEntries(guarded));
  return { now: { ...Object.fromEntries(entries.filter((entry) => !guarded.includes(entry))), ...now }, waits };
}

/** What still waits after a change: no wish about a field that it states. A move that was wished before its place got a further district would wipe that one out. */
export function notOvertaken(
  { places: known }: Trusted,
  proposed: Proposed | null,
  { places: stated = [], ...statedFields }: PartnerChange,
): Proposed | null {
  const isNew = (placeId: string, district: string): boolean =>
    !known.some((place) => place.placeId === placeId && place.premises.includes(district));
  const grows = (placeId: string): boolean =>
    stated.some((place) => place.placeId === placeId && (place.premises ?? []).some((district) => isNew(placeId, district)));
  const { places: wished = [], ...wishes } = proposed ?? {};
  const fields = Object.fromEntries(Object.entries(wishes).filter(([name]) => statedFields[name as FieldName] === undefined));
  const places = wished.filter(({ placeId }) => !grows(placeId));
  if (places.length > 0) return { ...fields, places };
  return Object.keys(fields).length === 0 ? null : fields;
}

/** One operator's further wish joins what already waits; places stay apart. */
export function joined(earlier: Proposed | null, more: Proposed): Proposed {
  const isAnew = (placeId: string): boolean => more.places?.some((place) => place.placeId === placeId) ?? false;
  const places = [...(earlier?.places ?? []).filter(({ placeId }) => !isAnew(placeId)), ...(more.places ?? [])];
  return { ...earlier, ...more, ...(places.length === 0 ? {} : { places }) };
}

/** What the second operator agreed to, as a change of the partner as it is now. */
export function agreedChange({ places: known }: Trusted, { places = [], ...fields }: Proposed): PartnerChange {
  const moved = places.flatMap(({ placeId, premises }) => {
    const place = known.find((each) => each.placeId === placeId);
    return place === undefined ? [] : [{ ...place, premises }];
  });
  return { ...fields, places: moved };
}
