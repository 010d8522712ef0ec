import type { ExchangedPartner, ExchangedPlace, ExchangedService } from './exchanged-partner.js';
import type { DocumentProblem } from './fields.js';

export type Entry = Omit<ExchangedPartner, 'places' | 'services'>;
export type PlaceOfPartner = ExchangedPlace & { readonly partnerId: string };
export type ServiceOfPartner = ExchangedService & { readonly partnerId: string };

type ChangedService = ServiceOfPartner & { readonly isLowered?: boolean; readonly isClosing?: boolean };

/** What the directory holds of the partners, places and services that a document names. */
export interface KnownDirectory {
  readonly partners: readonly (Entry & { readonly hasVetting: boolean })[];
  readonly places: readonly PlaceOfPartner[];
  readonly services: readonly (ServiceOfPartner & { readonly held: number })[];
}

export interface PartnerDifference {
  readonly partnerId: string;
  readonly name: string;
  readonly kind: 'new' | 'changed' | 'unchanged';
  /** Fields, places and services that would be new or other than now. */
  readonly changes: readonly string[];
}

/** Rows that are new or change, each whole. */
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
 * Compares a document with the directory. What the document does not say stays as it is: an import adds and changes, it never
 * takes away. A partner that breaks a rule here is refused whole.
 */
export function diffPartners(
  read: readonly { readonly pointer: string; readonly partner: ExchangedPartner }[],
  directory: KnownDirectory,
): Differences {
  const known = new Known(directory);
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
    known.take(after);
    const wider = partner.services.filter((service) => known.addsGender(service)).map(({ code }) => code);
    if (wider.length > 0)
      leftOut.push({ pointer, rule: 'gender', detail: `no file adds a gender: ask the partner, and change ${wider.join(', ')} by hand` });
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
 * A file may be older than the partner's word that a house is mixed or closed, or have no term for it. Where the two agree on no gender,
 * nobody knows whom it takes: it closes until the partner says.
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

class Known {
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

  /** No later partner of the same document can have its organisation. */
  take(entry: Entry): void {
    this.organisation.set(entry.organisation, entry);
  }

  /** Whose users belong to a partner, and whether it has any, is settled when it is taken in. */
  entry({ places: _, services: __, ...given }: ExchangedPartner, refuse: Refuse): { before: Entry | undefined; after: Entry } {
    const before = this.partner.get(given.partnerId);
    if (before === undefined) {
      if (this.organisation.has(given.organisation)) refuse('organisation-taken', `${given.organisation} is another partner`);
      return { before, after: given };
    }
    const speaks = given.languages.length === 0 || isSame(given.languages, sorted(before.languages)) ? before.languages : given.languages;
    const contact = {
      contactEmail: given.contactEmail ?? before.contactEmail,
      contactPhone: given.contactPhone ?? before.contactPhone,
    };
    // One that is being vetted anew may look after people still, and raise its alarms by links that a new address would end.
    if (before.hasVetting && !isSame(contact, { contactEmail: before.contactEmail, contactPhone: before.contactPhone }))
      refuse('takes-two', 'two operators say where requests to a vetted partner go');
    return { before, after: { ...before, ...contact, name: given.name, languages: speaks } };
  }

  changedPlaces({ partnerId, places }: ExchangedPartner, refuse: Refuse): PlaceOfPartner[] {
    const named = new Set<string>();
    return places.flatMap((given) => {
      const place = { ...given, partnerId };
      if (named.has(labelKey(place))) refuse('place-exists', `two places are called ${given.label}: give each a name of its own`);
      named.add(labelKey(place));
      const before = this.place.get(given.placeId);
      const twin = this.labelled.get(labelKey(place));
      if (before !== undefined && before.partnerId !== partnerId) refuse('taken', `${given.placeId} is a place of another partner`);
      // Its premises, which no file names, would stay in the other country: near no place of risk.
      if (before !== undefined && before.country !== given.country) refuse('place', `${given.label} is a place in another country`);
      if (twin !== undefined && twin.placeId !== given.placeId) refuse('place-exists', `${given.label} is there under another id`);
      const essence = ({ country, regions, label }: ExchangedPlace): unknown[] => [country, sorted(regions), label];
      return before !== undefined && isSame(essence(before), essence(given)) ? [] : [place];
    });
  }

  /** A service that was entered by hand at the same place is the same one, whatever its id. */
  private serviceOf({ placeId, code, serviceId }: ExchangedService): KnownDirectory['services'][number] | undefined {
    return this.serviceAt.get(`${placeId} ${code}`) ?? this.service.get(serviceId);
  }

  addsGender(given: ExchangedService): boolean {
    const { genders } = withRestrictions(given, this.serviceOf(given) ?? given);
    return given.genders.some((gender) => !genders.includes(gender));
  }

  changedServices({ partnerId, services }: ExchangedPartner, refuse: Refuse): ChangedService[] {
    return services.flatMap((given) => {
      const before = this.serviceOf(given);
      if (before === undefined) return [{ ...given, partnerId }];
      if (before.partnerId !== partnerId || before.placeId !== given.placeId || before.code !== given.code)
        refuse('taken', `${given.serviceId} is another service`);
      const essence = ({ places, genders, mixed, excludes, active }: ExchangedService): unknown[] => [
        places,
        sorted(genders),
        mixed,
        sorted(excludes),
        active,
      ];
      const after = withRestrictions(given, before);
      if (isSame(essence(before), essence(after))) return [];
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
