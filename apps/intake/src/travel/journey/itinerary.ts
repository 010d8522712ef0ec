import { whyNoRegionOf } from '@safeguard/contracts';
import { journeyTooLong } from './journey-length.js';
import { instantOf, isZone } from './local-time.js';

/** Who receives the person at the end of a leg, and how to reach them on the day. Staff, never the person's own contacts. */
export interface LegContact {
  readonly name: string;
  readonly organisation: string;
  readonly phone: string;
  /** Why this contact receives the person instead of the confirming partner. */
  readonly reason?: string;
}

export interface Leg {
  readonly from: string;
  readonly fromCountry: string;
  readonly to: string;
  readonly toCountry: string;
  /** Where the person returns to is reviewed by region, if one is known. */
  readonly toRegion?: string;
  readonly departsLocal: string;
  readonly departsZone: string;
  readonly arrivesLocal: string;
  readonly arrivesZone: string;
  readonly carrier: string;
  readonly contact: LegContact;
}

/** A leg as it is told to whoever need not call anybody: the organisation that waits there, and neither name nor number. */
export interface ToldLeg extends Omit<Leg, 'contact'> {
  readonly contact: Omit<LegContact, 'name' | 'phone'> & { readonly name: string | null; readonly phone: string | null };
}

export const withoutReceiver = ({ contact: { organisation }, ...leg }: ToldLeg): ToldLeg => ({
  ...leg,
  contact: { organisation, name: null, phone: null },
});

/** Legs were once taken without a contact. */
export type StoredLeg = Omit<ToldLeg, 'contact'> & { readonly contact?: ToldLeg['contact'] | null };

export const storedLeg = (leg: StoredLeg): ToldLeg => ({ ...leg, contact: leg.contact ?? { organisation: '', name: null, phone: null } });

const isSame = (one: ToldLeg['contact'], other: ToldLeg['contact']): boolean =>
  one.name === other.name && one.organisation === other.organisation && one.phone === other.phone;

/** Whether somebody receives them in the country of destination whom the former legs did not name. */
export const namesAnotherReceiver = (legs: readonly ToldLeg[], former: readonly ToldLeg[]): boolean =>
  legs.some(({ toCountry, contact }) => toCountry === legs.at(-1)?.toCountry && !former.some((leg) => isSame(leg.contact, contact)));

/** The contacts that the lead partner is asked to accept. */
export const otherReceivers = (legs: readonly StoredLeg[]): ToldLeg['contact'][] =>
  legs.flatMap(({ contact }) => (contact?.reason == null ? [] : [contact]));

/** Whether an acceptance of the former legs' other receivers covers all of these. */
export const keepsOtherReceivers = (legs: readonly ToldLeg[], former: readonly ToldLeg[]): boolean =>
  otherReceivers(legs).every((contact) => otherReceivers(former).some((before) => isSame(before, contact)));

export interface ItineraryProblem {
  readonly pointer: string;
  readonly rule: 'zone' | 'local-time' | 'leg-order' | 'leg-gap' | 'region' | 'journey-length';
  readonly detail: string;
}

const hour = (leg: ToldLeg, end: 'departs' | 'arrives'): Date | null => {
  const zone = end === 'departs' ? leg.departsZone : leg.arrivesZone;
  return isZone(zone) ? instantOf({ local: end === 'departs' ? leg.departsLocal : leg.arrivesLocal, zone }) : null;
};

/** Every field of the legs that cannot be travelled: no such zone or hour, arrival before departure, a gap between legs. */
export function itineraryProblems(legs: readonly ToldLeg[]): ItineraryProblem[] {
  const problems: ItineraryProblem[] = [];
  let arrivedAt: Date | null = null;
  for (const [index, leg] of legs.entries()) {
    const at = (field: string): string => `#/legs/${String(index)}/${field}`;
    for (const end of ['departs', 'arrives'] as const) {
      const zone = end === 'departs' ? leg.departsZone : leg.arrivesZone;
      if (!isZone(zone)) problems.push({ pointer: at(`${end}Zone`), rule: 'zone', detail: 'must be an IANA time zone' });
      else if (hour(leg, end) === null)
        problems.push({
          pointer: at(`${end}Local`),
          rule: 'local-time',
          detail: 'must be a time that exists in its zone, YYYY-MM-DDTHH:MM',
        });
    }
    const departs = hour(leg, 'departs');
    const arrives = hour(leg, 'arrives');
    if (departs !== null && arrivedAt !== null && departs < arrivedAt)
      problems.push({ pointer: at('departsLocal'), rule: 'leg-order', detail: 'must not be before the previous leg’s arrival' });
    if (departs !== null && arrives !== null && arrives <= departs)
      problems.push({ pointer: at('arrivesLocal'), rule: 'leg-order', detail: 'must be after the departure' });
    const before = legs[index - 1];
    if (before !== undefined && before.to !== leg.from)
      problems.push({ pointer: at('from'), rule: 'leg-gap', detail: 'must be the place where the previous leg ends' });
    if (before !== undefined && before.toCountry !== leg.fromCountry)
      problems.push({ pointer: at('fromCountry'), rule: 'leg-gap', detail: 'must be the country where the previous leg ends' });
    const detail = leg.toRegion == null ? null : whyNoRegionOf(leg.toCountry, leg.toRegion);
    if (detail !== null) problems.push({ pointer: at('toRegion'), rule: 'region', detail });
    arrivedAt = arrives;
  }
  const hours = problems.length === 0 ? itineraryHours(legs) : null;
  const tooLong = hours === null ? null : journeyTooLong(hours.departsAt, hours.arrivesAt);
  return tooLong === null ? problems : [{ pointer: `#/legs/${String(legs.length - 1)}/arrivesLocal`, ...tooLong }];
}

/** First departure and last arrival of legs that have no problems. */
export function itineraryHours(legs: readonly ToldLeg[]): { readonly departsAt: Date; readonly arrivesAt: Date } | null {
  const [first, last] = [legs.at(0), legs.at(-1)];
  if (first === undefined || last === undefined) return null;
  const [departsAt, arrivesAt] = [hour(first, 'departs'), hour(last, 'arrives')];
  return departsAt === null || arrivesAt === null ? null : { departsAt, arrivesAt };
}
