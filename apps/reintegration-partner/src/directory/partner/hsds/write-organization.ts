import { createHash } from 'node:crypto';
import { SERVICES } from '@safeguard/contracts';
import { HSDS } from './exchanged-partner.js';
import type { ExchangedPartner, ExchangedPlace, ExchangedService } from './exchanged-partner.js';

/** HSDS requires an id for everything. This derives one that is the same in every export. */
function idOf(owner: string, what: string): string {
  const hex = createHash('sha256').update(`${owner} ${what}`).digest('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), `8${hex.slice(13, 16)}`, `8${hex.slice(17, 20)}`, hex.slice(20, 32)].join('-');
}

/** Converts a partner into a complete HSDS 3.0 `organization`. */
export function writeOrganization(partner: ExchangedPartner): object {
  const { partnerId, organisation, name, contactEmail, contactPhone, services } = partner;
  const places = partner.places.map((place) => ({ ...place, regions: [...place.regions].sort() }));
  const placeOf = new Map(places.map((place) => [place.placeId, place]));
  return {
    id: partnerId,
    name,
    description: 'Supports people after their return.',
    ...(contactEmail === null ? {} : { email: contactEmail }),
    phones: contactPhone === null ? [] : [{ id: idOf(partnerId, 'phone'), number: contactPhone, type: 'voice' }],
    organization_identifiers: [
      {
        id: idOf(partnerId, 'organisation'),
        identifier_scheme: HSDS.scheme,
        identifier_type: partner.hasAccount ? 'organisation with accounts' : 'organisation',
        identifier: organisation,
      },
    ],
    locations: places.map((place) => writeLocation(place, partner.languages)),
    services: services.flatMap((service) => {
      const place = placeOf.get(service.placeId);
      return place === undefined ? [] : [writeService(service, place)];
    }),
  };
}

function writeLocation({ placeId, label, country, regions }: ExchangedPlace, languages: readonly string[]): object {
  return {
    id: placeId,
    location_type: 'physical',
    name: label,
    external_identifier: regions.length === 0 ? country : regions.join(' '),
    external_identifier_type: regions.length === 0 ? HSDS.countryScheme : HSDS.regionScheme,
    languages: [...languages].sort().map((code) => ({ id: idOf(placeId, `language ${code}`), code })),
  };
}

function writeService(service: ExchangedService, place: ExchangedPlace): object {
  const { serviceId, code, active } = service;
  const terms: readonly (readonly [code: string, value: string])[] = [
    [code, String(service.places)],
    ...[...service.genders].sort().map((gender) => [HSDS.gender, gender] as const),
    ...[...service.excludes].sort().map((group) => [HSDS.excludes, group] as const),
    ...(service.mixed ? [[HSDS.mixed, 'yes'] as const] : []),
  ];
  return {
    id: serviceId,
    name: SERVICES[code].title,
    status: active ? 'active' : 'temporarily closed',
    service_areas: (place.regions.length === 0 ? [place.country] : place.regions).map((area) => ({
      id: idOf(serviceId, `area ${area}`),
      name: area,
      extent: area,
      extent_type: 'text',
    })),
    service_at_locations: [
      { id: idOf(serviceId, 'location'), location: { id: place.placeId, location_type: 'physical', name: place.label } },
    ],
    attributes: terms.map(([term, value]) => ({
      id: idOf(serviceId, `${term} ${value}`),
      link_id: serviceId,
      link_entity: 'service',
      value,
      taxonomy_term: {
        id: idOf(HSDS.scheme, term),
        code: term,
        name: term === code ? SERVICES[code].title : term,
        description: term === code ? `Capacity in units of ${SERVICES[code].unit}` : term,
        taxonomy: HSDS.scheme,
      },
    })),
  };
}
