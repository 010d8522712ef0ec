import type { components } from '../../../shared/api/schema.js';

export type ReturnBody = components['schemas']['ReturnBody'];

/** What an officer is asked at the start: only what nobody else can know. The rest is asked case by case, by what it decides. */
export const EMPTY = {
  given: '',
  family: '',
  /** As another system wrote it, in one piece: shown, never asked for. */
  full: '',
  birthDate: '',
  destinationCountry: '',
  returnBasis: '',
  /** Codes with a comma between them. */
  languages: '',
  /** `alone`, or nobody has said. */
  companions: '',
  earliest: '',
  latest: '',
  system: '',
  number: '',
};
export type Typed = typeof EMPTY;

const known = (fields: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''));

const without = (fields: object | undefined, ...names: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(Object.entries(fields ?? {}).filter(([name]) => !names.includes(name)));

type Name = { readonly given?: string; readonly family?: string; readonly full?: string };

/** What is typed takes the place of the first name, and of how another system wrote it in one piece; all others stay. */
function namesOf({ given, family }: Typed, [first = {}, ...others]: readonly Name[]): readonly Name[] {
  const isUnchanged = given === (first.given ?? '') && family === (first.family ?? '');
  const name = isUnchanged ? first : { ...without(first, 'given', 'family', 'full'), ...known({ given, family }) };
  return [...(['given', 'family', 'full'].some((part) => part in name) ? [name] : []), ...others];
}

/** An empty field is "not known", which is an answer. What a draft holds besides, from another system or a file, stays in it. */
export function bodyOf(typed: Typed, draft: Kept = {}): ReturnBody {
  const { birthDate, destinationCountry, returnBasis, languages, companions, earliest, latest, system, number } = typed;
  const [principal, ...others] = draft.persons ?? [];
  const [, ...otherNumbers] = draft.externalReferences ?? [];
  const names = namesOf(typed, principal?.identity?.names ?? []);
  const identity = {
    ...without(principal?.identity, 'names', 'birthDate'),
    ...(names.length === 0 ? {} : { names }),
    ...known({ birthDate }),
  };
  const numbers = [...(number === '' ? [] : [{ system: system || 'file', number }]), ...otherNumbers];
  return {
    ...without(draft, 'travelWindow', 'externalReferences'),
    facts: {
      ...without(draft.facts, 'destinationCountry', 'returnBasis', 'languages'),
      ...known({ destinationCountry, returnBasis }),
      ...(languages === '' ? {} : { languages: languages.split(',') }),
    },
    persons: [
      { role: 'principal', ...without(principal, 'identity'), ...(Object.keys(identity).length === 0 ? {} : { identity }) },
      ...others,
    ] as NonNullable<ReturnBody['persons']>,
    // Whoever is not asked about is not said to stay: children may travel along.
    companionsKnown: others.length > 0 || companions === 'alone',
    ...(earliest === '' && latest === '' ? {} : { travelWindow: { earliest: earliest || latest, latest: latest || earliest } }),
    ...(numbers.length === 0 ? {} : { externalReferences: numbers }),
  };
}

/** Another system's draft names them: nothing is left to ask. */
export const LISTED = 'listed';

/** As a draft was left; it may hold more. */
export interface Kept {
  readonly facts?: { readonly destinationCountry?: string; readonly returnBasis?: string; readonly languages?: unknown };
  readonly persons?: readonly {
    readonly identity?: { readonly names?: readonly Name[]; birthDate?: string };
  }[];
  readonly companionsKnown?: boolean;
  readonly travelWindow?: { readonly earliest: string; readonly latest: string } | null;
  readonly externalReferences?: readonly { readonly system: string; readonly number: string }[];
}

function companionsOf({ persons = [], companionsKnown }: Kept): string {
  if (persons.length > 1) return LISTED;
  return persons.length === 1 && companionsKnown !== false ? 'alone' : '';
}

/** A draft as it was left. */
export function typedOf(draft: Kept): Typed {
  const identity = draft.persons?.[0]?.identity;
  return {
    ...EMPTY,
    ...draft.facts,
    languages: Array.isArray(draft.facts?.languages) ? draft.facts.languages.join(',') : '',
    // The persons of another system's draft are everybody who travels, unless it says otherwise.
    companions: companionsOf(draft),
    ...identity?.names?.[0],
    ...(identity?.birthDate === undefined ? {} : { birthDate: identity.birthDate }),
    ...draft.travelWindow,
    ...draft.externalReferences?.[0],
  };
}
