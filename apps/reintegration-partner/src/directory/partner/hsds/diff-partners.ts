import type { ExchangedPartner, ExchangedPlace, ExchangedService } from './exchanged-partner.js';
import type { DocumentProblem } from './fields.js';

export type Entry = Omit<ExchangedPartner, 'places' | 'services'>;
export type PlaceOfPartner = ExchangedPlace & { readonly partnerId: string };
export type ServiceOfPartner = ExchangedService & { readonly partnerId: string };

type ChangedService = ServiceOfPartner & { readonly isLowered?: boolean; readonly isClosing?: boolean };

/** The directory's current data for the partners, places and services that a document names. */
export interface KnownDirectory {
  readonly partners: readonly (Entry & { readonly hasVetting: boolean })[];
  readonly places: readonly PlaceOfPartner[];
  readonly services: readonly (ServiceOfPartner & { readonly held: number })[];
}

export interface PartnerDifference {
  readonly partnerId: string;
  readonly name: string;
  readonly kind: 'new' | 'changed' | 'unchanged';
  /** The fields, places and services that would be added or changed. */
  readonly changes: readonly string[];
}

/** The complete rows that are new or changed. */
export interface DirectoryWrite {
  readonly partners: readonly Entry[];
  readonly places: readonly PlaceOfPartner[];
  readonly services: readonly ChangedService[];
}

export interface Differences {
  readonly partners: readonly PartnerDifference[];
  readonly refused: readonly DocumentProblem[];
  readonly leftOut: readonly DocumentProblem[];
  readonly write: DirectoryWrite;
}

type Refuse = (rule: string, detail: string) => void;

const FIELDS = ['name', 'contactEmail', 'contactPhone', 'languages'] as const;
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const sorted = (values: readonly string[]): readonly string[] => [...values].sort();
const indexed = <T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T> => new Map(items.map((item) => [keyOf(item), item]));
const labelKey = ({ partnerId, country, label }: PlaceOfPartner): string => `${partnerId} ${country} ${label}`;

/**
 * Compares a document with the directory. An import adds and changes but never deletes, so omitted data stays. A partner that breaks a rule
 * is refused entirely.
 */
export function diffPartners(
  read: readonly { readonly pointer: string; readonly partner: ExchangedPartner }[],
  directory: KnownDirectory,
): Differences {
  const known = new DirectoryIndex(directory);
  const partners: PartnerDifference[] = [];
  const refused: DocumentProblem[] = [];
  const leftOut: DocumentProblem[] = [];
  const write = { partners: [] as Entry[], places: [] as PlaceOfPartner[], services: [] as ChangedService[] };
  for (const { pointer, partner } of read) {
    const problems: DocumentProblem[] = [];
    const refuse: Refuse = (rule, detail) => void problems.push({ pointer, rule, detail });
    const { before, after } = known.entry(partner, refuse);
    const places = known.changedPlaces(partner, refuse);
    const services = known.changedServices(partner, refuse);
    refused.push(...problems);
    if (problems.length > 0) continue;
    known.reserveOrganisation(after);
    const wider = partner.services.filter((service) => known.addsGender(service)).map(({ code }) => code);
    if (wider.length > 0)
      leftOut.push({ pointer, rule: 'gender', detail: `no file adds a gender: ask the partner, and change ${wider.join(', ')} by hand` });
    const larger = partner.services.filter((service) => known.raisesVettedCapacity(service)).map(({ code }) => code);
    if (larger.length > 0)
      leftOut.push({
        pointer,
        rule: 'capacity',
        detail: `no file raises a vetted partner’s capacity: ask the partner, and change ${larger.join(', ')} by hand`,
      });
    const fields = before === undefined ? [] : FIELDS.filter((field) => !isSame(before[field], after[field]));
    const changes = [...fields, ...places.map(({ label }) => `place ${label}`), ...services.map(({ code }) => code)];
    const kind = before === undefined ? 'new' : changes.length > 0 ? 'changed' : 'unchanged';
    partners.push({ partnerId: partner.partnerId, name: partner.name, kind, changes });
    if (kind !== 'unchanged') write.partners.push(after);
    write.places.push(...places);
    write.services.push(...services);
  }
  return { partners, refused, leftOut, write };
}

/**
 * Keeps the stored restrictions, because a file may predate the partner's statement that a shelter is mixed or closed, or be unable to
 * express it. If the file and the directory list no gender in common, the service is closed until the partner clarifies whom it accepts.
 */
function withRestrictions(given: ExchangedService, before: ExchangedService): ExchangedService {
  const agreed = given.genders.filter((gender) => before.genders.length === 0 || before.genders.includes(gender));
  const isForOthers = given.genders.length > 0 && agreed.length === 0;
  return {
    ...given,
    genders: agreed.length > 0 ? agreed : before.genders,
    mixed: before.mixed || given.mixed,
    excludes: [...new Set([...before.excludes, ...given.excludes])],
    active: before.active && given.active && !isForOthers,
  };
}

class DirectoryIndex {
  private readonly partner: ReadonlyMap<string, KnownDirectory['partners'][number]>;
  private readonly organisation: Map<string, Entry>;
  private readonly place: ReadonlyMap<string, PlaceOfPartner>;
  private readonly labelled: ReadonlyMap<string, PlaceOfPartner>;
  private readonly service: ReadonlyMap<string, KnownDirectory['services'][number]>;
  private readonly serviceAt: ReadonlyMap<string, KnownDirectory['services'][number]>;

  constructor({ partners, places, services }: KnownDirectory) {
    this.partner = indexed(partners, ({ partnerId }) => partnerId);
    this.organisation = indexed(partners, ({ organisation }) => organisation);
    this.place = indexed(places, ({ placeId }) => placeId);
    this.labelled = indexed(places, labelKey);
    this.service = indexed(services, ({ serviceId }) => serviceId);
    this.serviceAt = indexed(services, ({ placeId, code }) => `${placeId} ${code}`);
  }

  /** Reserves the entry's organisation, so that no later partner in the document can use it. */
  reserveOrganisation(entry: Entry): void {
    this.organisation.set(entry.organisation, entry);
  }

  /** A partner's organisation, and whether it has accounts, are fixed when it is first imported. */
  entry({ places: _, services: __, ...given }: ExchangedPartner, refuse: Refuse): { before: Entry | undefined; after: Entry } {
    const before = this.partner.get(given.partnerId);
    if (before === undefined) {
      if (this.organisation.has(given.organisation)) refuse('organisation-taken', `${given.organisation} is another partner`);
      return { before, after: given };
    }
    const languages =
      given.languages.length === 0 || isSame(given.languages, sorted(before.languages)) ? before.languages : given.languages;
    const contact = {
      contactEmail: given.contactEmail ?? before.contactEmail,
      contactPhone: given.contactPhone ?? before.contactPhone,
    };
    // Refuses new contact details for a partner with a vetting. Even while it is vetted again, it may still look after people, and a new
    // address would invalidate the links through which it raises alarms.
    if (before.hasVetting && !isSame(contact, { contactEmail: before.contactEmail, contactPhone: before.contactPhone }))
      refuse('takes-two', 'two operators say where requests to a vetted partner go');
    return { before, after: { ...before, ...contact, name: given.name, languages } };
  }

  changedPlaces({ partnerId, places }: ExchangedPartner, refuse: Refuse): PlaceOfPartner[] {
    const named = new Set<string>();
    return places.flatMap((given) => {
      const place = { ...given, partnerId };
      if (named.has(labelKey(place))) refuse('place-exists', `two places are called ${given.label}: give each a name of its own`);
      named.add(labelKey(place));
      const before = this.place.get(given.placeId);
      const sameLabel = this.labelled.get(labelKey(place));
      if (before !== undefined && before.partnerId !== partnerId) refuse('taken', `${given.placeId} is a place of another partner`);
      // Refuses to move a place to another country. Files contain no premises, so the stored premises would remain in the old country and
      // never match a place of risk.
      if (before !== undefined && before.country !== given.country) refuse('place', `${given.label} is a place in another country`);
      if (sameLabel !== undefined && sameLabel.placeId !== given.placeId)
        refuse('place-exists', `${given.label} is there under another id`);
      const comparedFields = ({ country, regions, label }: ExchangedPlace): unknown[] => [country, sorted(regions), label];
      return before !== undefined && isSame(comparedFields(before), comparedFields(given)) ? [] : [place];
    });
  }

  /** Finds the stored service by place and code first, so that a service entered by hand matches whatever its id. */
  private serviceOf({ placeId, code, serviceId }: ExchangedService): KnownDirectory['services'][number] | undefined {
    return this.serviceAt.get(`${placeId} ${code}`) ?? this.service.get(serviceId);
  }

  addsGender(given: ExchangedService): boolean {
    const { genders } = withRestrictions(given, this.serviceOf(given) ?? given);
    return given.genders.some((gender) => !genders.includes(gender));
  }

  /**
   * Whether the file would raise a vetted partner's capacity. A file has no date, so its higher number may predate the partner's statement
   * that it has fewer places.
   */
  raisesVettedCapacity(given: ExchangedService): boolean {
    const before = this.serviceOf(given);
    return before !== undefined && given.places > before.places && this.partner.get(before.partnerId)?.hasVetting === true;
  }

  changedServices({ partnerId, services }: ExchangedPartner, refuse: Refuse): ChangedService[] {
    return services.flatMap((given) => {
      const before = this.serviceOf(given);
      if (before === undefined) return [{ ...given, partnerId }];
      if (before.partnerId !== partnerId || before.placeId !== given.placeId || before.code !== given.code)
        refuse('taken', `${given.serviceId} is another service`);
      const comparedFields = ({ places, genders, mixed, excludes, active }: ExchangedService): unknown[] => [
        places,
        sorted(genders),
        mixed,
        sorted(excludes),
        active,
      ];
      const after = { ...withRestrictions(given, before), places: this.raisesVettedCapacity(given) ? before.places : given.places };
      if (isSame(comparedFields(before), comparedFields(after))) return [];
      if (given.places < before.held) refuse('capacity-below-held', `${String(before.held)} places of ${given.code} are held`);
      return [
        {
          ...after,
          partnerId,
          serviceId: before.serviceId,
          isLowered: after.places < before.places,
          isClosing: before.active && !after.active,
        },
      ];
    });
  }
}
