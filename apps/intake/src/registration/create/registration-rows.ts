import type { Channel, FactName } from '@safeguard/contracts';
import type { EvidenceInput } from '../evidence/read-evidence.js';
import { base64 } from '../../vault/identity-vault/case-encryptor.js';
import type { CaseEncryptor } from '../../vault/identity-vault/case-encryptor.js';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';
import type { PersonWithRef } from './new-registration.js';
import type { PreparedRevision } from '../revision/prepare-revision.js';
import type { ReturnInput } from './read-return.js';
import { disclosureRow, evidenceRow, revisionRow } from '../revision/revision-rows.js';
import type { RevisionRef, Row } from '../revision/revision-rows.js';
import type { StateChange } from '../../case/state/state-change.js';

export interface RegistrationRows {
  readonly parties: readonly Row[];
  readonly returns: readonly Row[];
  readonly acts: readonly Row[];
  readonly caseKeys: readonly Row[];
  readonly persons: readonly Row[];
  readonly identities: readonly Row[];
  readonly tokens: readonly Row[];
  readonly revisions: readonly Row[];
  readonly disclosures: readonly Row[];
  readonly evidence: readonly Row[];
  readonly references: readonly Row[];
  readonly places: readonly Row[];
  readonly hints: readonly Row[];
  readonly assignments: readonly Row[];
}

/** The registering user, with the role and channel to record on the action. */
export interface Registrar {
  readonly userId: string;
  readonly organisation: string;
  readonly role: string;
  readonly channel: Channel;
}

export interface RegistrationData {
  readonly of: RevisionRef;
  readonly caseRef: string;
  readonly registrar: Registrar;
  readonly input: ReturnInput;
  readonly persons: readonly PersonWithRef[];
  readonly evidence: readonly EvidenceInput[];
  readonly prepared: PreparedRevision;
  readonly excludedPlaces: readonly string[];
  readonly hints: readonly Hint[];
  readonly change: StateChange;
  readonly seal: CaseEncryptor | undefined;
  /** Whether a new key was created for this case. */
  readonly newKey: boolean;
  readonly newId: () => string;
  readonly searchTokens: (person: PersonWithRef) => readonly SearchToken[];
  readonly markIssuer: (issuer: string) => string;
}

/** Returns whether any part of a registration has to be encrypted. */
export function needsKey(input: ReturnInput, prepared: PreparedRevision): boolean {
  return (
    input.persons.some(({ identity }) => identity !== undefined) ||
    input.evidence.some(({ issuer, document }) => issuer !== undefined || document !== undefined) ||
    input.placesOfRisk.some(({ reason }) => reason !== undefined) ||
    Object.keys(prepared.disclosures).length > 0
  );
}

function returnRow({ of, caseRef, registrar, input, change }: RegistrationData, partyId: string | null): Row {
  const { officer, deputy, team } = input.responsible;
  return {
    return_id: of.returnId,
    case_ref: caseRef,
    organisation: registrar.organisation,
    party_id: partyId,
    revision: 1,
    event_version: change.eventVersion,
    state: change.state,
    state_reasons: change.reasons,
    state_as_of: of.at,
    state_since: change.since,
    next_change_at: change.nextChangeAt,
    due_at: change.dueAt,
    turn_of: change.turnOf,
    turn_about: change.turnAbout,
    announced_state: change.state,
    attention: change.attention,
    registered_at: of.at,
    submitted_at: of.at,
    responsible_officer: officer ?? registrar.userId,
    deputy: deputy?.user ?? null,
    deputy_from: deputy?.from ?? null,
    deputy_until: deputy?.until ?? null,
    team: team ?? null,
  };
}

function actRow({ of, registrar }: RegistrationData): Row {
  return {
    act_id: of.actId,
    return_id: of.returnId,
    kind: 'submit',
    whose: registrar.role,
    on_behalf_of: null,
    recorded_by: registrar.userId,
    organisation: registrar.organisation,
    channel: registrar.channel,
    happened_at: of.at,
    recorded_at: of.at,
    payload: {},
  };
}

/** Builds the assignments named at registration. The registering officer needs no row, because the action records them. */
function assignmentRows({ of, input, newId }: RegistrationData): Row[] {
  const { officer, deputy, team } = input.responsible;
  const row = (kind: string, assignee: string, days: { from?: string; until?: string } = {}): Row => ({
    assignment_id: newId(),
    return_id: of.returnId,
    kind,
    assignee,
    starts_on: days.from ?? null,
    ends_on: days.until ?? null,
    assigned_at: of.at,
    act_id: of.actId,
  });
  return [
    ...(officer === undefined ? [] : [row('officer', officer)]),
    ...(deputy === undefined ? [] : [row('deputy', deputy.user, deputy)]),
    ...(team === undefined ? [] : [row('team', team)]),
  ];
}

export function identityRow(of: RevisionRef, person: PersonWithRef, encryptor: CaseEncryptor): Row {
  return {
    person_ref: person.personRef,
    return_id: of.returnId,
    sealed: base64(encryptor.encrypt(`person:${person.personRef}`, person.input.identity)),
    changed_at: of.at,
  };
}

export const tokenRows = (returnId: string, personRef: string, tokens: readonly SearchToken[]): Row[] =>
  tokens.map((token) => ({ ...token, return_id: returnId, person_ref: personRef }));

export function placeRows(
  of: RevisionRef,
  places: ReturnInput['placesOfRisk'],
  encryptor: CaseEncryptor | undefined,
  newId: () => string,
): Row[] {
  return places.map(({ place, reason }) => {
    const id = newId();
    const sealed = reason === undefined || encryptor === undefined ? null : base64(encryptor.encrypt(`place-of-risk:${id}`, reason));
    return {
      place_of_risk_id: id,
      return_id: of.returnId,
      place_id: place,
      sealed,
      recorded_at: of.at,
      act_id: of.actId,
    };
  });
}

/** Builds all database rows of a registration. */
export function registrationRows(register: RegistrationData): RegistrationRows {
  const { of, registrar, input, persons, evidence, prepared, seal: encryptor, newId } = register;
  const partyId = input.party === undefined ? null : 'partyId' in input.party ? input.party.partyId : newId();
  const isNewParty = input.party !== undefined && 'kind' in input.party;
  const identified = persons.filter((person) => person.input.identity !== undefined);
  return {
    parties: isNewParty ? [{ party_id: partyId, organisation: registrar.organisation, kind: input.party.kind, created_at: of.at }] : [],
    returns: [returnRow(register, partyId)],
    acts: [actRow(register)],
    caseKeys: register.newKey ? [{ return_id: of.returnId, created_at: of.at }] : [],
    persons: persons.map((person) => ({
      person_ref: person.personRef,
      return_id: of.returnId,
      role: person.input.role,
      added_at: of.at,
    })),
    identities: encryptor === undefined ? [] : identified.map((person) => identityRow(of, person, encryptor)),
    tokens: identified.flatMap((person) => tokenRows(of.returnId, person.personRef, register.searchTokens(person))),
    revisions: [
      revisionRow(of, {
        prepared,
        travelWindow: input.travelWindow,
        addedServices: input.addedServices,
        excludedPlaces: register.excludedPlaces,
        additive: false,
      }),
    ],
    disclosures:
      encryptor === undefined || Object.keys(prepared.disclosures).length === 0 ? [] : [disclosureRow(of, prepared.disclosures, encryptor)],
    evidence: evidence.map((record) =>
      evidenceRow(of, newId(), record, { seal: encryptor, userId: registrar.userId, markOf: register.markIssuer }),
    ),
    references: input.externalReferences.map(({ system, number, rowDigest = null, cellDigests = null }) => ({
      organisation: registrar.organisation,
      system,
      number,
      return_id: of.returnId,
      person_ref: null,
      row_digest: rowDigest,
      cell_digests: cellDigests,
    })),
    places: placeRows(of, input.placesOfRisk, encryptor, newId),
    hints: distinct(register.hints).map(({ fact, says, column }) => ({
      return_id: of.returnId,
      fact,
      says: says.slice(0, 80),
      source_column: column.slice(0, 80),
      recorded_at: of.at,
    })),
    assignments: assignmentRows(register),
  };
}

function distinct(hints: readonly Hint[]): Hint[] {
  return [...new Map(hints.map((hint) => [`${hint.fact}\n${hint.says.slice(0, 80)}\n${hint.column.slice(0, 80)}`, hint])).values()];
}

const EMPTY: RegistrationRows = {
  parties: [],
  returns: [],
  acts: [],
  caseKeys: [],
  persons: [],
  identities: [],
  tokens: [],
  revisions: [],
  disclosures: [],
  evidence: [],
  references: [],
  places: [],
  hints: [],
  assignments: [],
};

/** Merges the rows of many registrations, so that one statement can insert them. */
export function mergedRows(all: readonly RegistrationRows[]): RegistrationRows {
  const names = Object.keys(EMPTY) as (keyof RegistrationRows)[];
  return Object.fromEntries(names.map((name) => [name, all.flatMap((rows) => rows[name])])) as unknown as RegistrationRows;
}

/**
 * Imported cell content that is not a finding and needs a follow-up question. It means yes or "maybe", never a reassuring `no`
 * (docs/reference/generated/codes.md#facts).
 */
export interface Hint {
  readonly fact: FactName | 'referral' | 'services' | 'notes';
  /** A code or date from the imported file, never free text about the person. */
  readonly says: string;
  readonly column: string;
}
