import { COUNTRIES } from '@safeguard/vocabulary/countries';
import type { components } from '../../shared/api/schema.js';
import { OWN_ZONE, zoneOf } from '../../shared/ui/time-zones.js';
import type { Journey } from './legs.js';
import { nameOfPartner } from './travel.js';
import type { Partner } from './travel.js';

const EMPTY_LEG = {
  from: '',
  fromCountry: '',
  to: '',
  toCountry: '',
  toRegion: '',
  carrier: '',
  departsLocal: '',
  departsZone: OWN_ZONE,
  arrivesLocal: '',
  arrivesZone: '',
  name: '',
  organisation: '',
  phone: '',
  /** Somebody other than the confirming partner meets the person in the destination country. */
  isOther: false,
  reason: '',
};
export type TypedLeg = typeof EMPTY_LEG;

/** Where people return to, as far as it is known and the same for all. */
export interface Destination {
  readonly country: unknown;
  readonly region: unknown;
}

export const codeOf = (code: unknown): string => (typeof code === 'string' && /^[A-Z]{2}(-\w+)?$/.test(code) ? code : '');
/** What is known of the end of the last leg before somebody types it. */
const endAt = ({ country, region }: Destination) => ({
  toCountry: codeOf(country),
  toRegion: codeOf(region),
  arrivesZone: zoneOf(country),
});

/** One leg more: it ends where the person returns to, and the one before it no longer does. */
export function withAnother(legs: readonly TypedLeg[], destination: Destination): readonly TypedLeg[] {
  const end = endAt(destination);
  const before = legs.map((leg, index) => {
    if (index < legs.length - 1 || leg.toCountry !== end.toCountry) return leg;
    if (leg.arrivesZone === end.arrivesZone) return { ...leg, toCountry: '', toRegion: '', arrivesZone: '' };
    // A stop in the reviewed region is never at risk: that has to be said, not left over.
    return leg.toRegion === end.toRegion ? { ...leg, toRegion: '' } : leg;
  });
  const last = before.at(-1);
  return [...before, { ...EMPTY_LEG, from: last?.to ?? '', departsZone: last?.arrivesZone ?? '', ...end }];
}

/** Most journeys start in the country of the officer's own time zone. */
export function firstLeg(destination: Destination): TypedLeg {
  const fromCountry = COUNTRIES.find(([country]) => zoneOf(country) === OWN_ZONE)?.[0] ?? '';
  return { ...EMPTY_LEG, fromCountry, ...endAt(destination) };
}

/** The confirming partner meets the person on the legs that end in the destination country. */
export const partnerFor = (leg: TypedLeg, legs: readonly TypedLeg[], reception: Partner | null): Partner | null =>
  leg.toCountry === legs.at(-1)?.toCountry ? reception : null;

function contactOf(
  { name, organisation, phone, isOther, reason }: TypedLeg,
  partner: Partner | null,
): components['schemas']['LegContactDto'] {
  if (partner === null) return { name, organisation, phone };
  if (isOther) return { name, organisation, phone, reason };
  const called = organisation || nameOfPartner(partner).slice(0, 120);
  return { name: name.trim() || called, organisation: called, phone: phone || (partner.phone ?? '') };
}

/** A leg begins in the country where the one before ended. */
export const legsOf = (legs: readonly TypedLeg[], reception: Partner | null): components['schemas']['LegDto'][] =>
  legs.map((leg, index) => {
    const { from, to, toCountry, toRegion, carrier, departsLocal, departsZone, arrivesLocal, arrivesZone } = leg;
    return {
      ...{ from, to, toCountry, carrier, departsLocal, departsZone, arrivesLocal, arrivesZone },
      fromCountry: legs[index - 1]?.toCountry ?? leg.fromCountry,
      ...(toRegion === '' ? {} : { toRegion }),
      contact: contactOf(leg, partnerFor(leg, legs, reception)),
    };
  });

export const typedOf = (
  { contact: { organisation, name, phone, reason }, ...leg }: Journey['legs'][number],
  isUnaccepted: boolean,
): TypedLeg => ({
  ...EMPTY_LEG,
  ...leg,
  organisation,
  name: name === organisation ? '' : (name ?? ''),
  phone: phone ?? '',
  isOther: isUnaccepted || reason !== undefined,
  reason: reason ?? '',
});
