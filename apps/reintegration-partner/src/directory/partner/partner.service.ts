import { Injectable } from '@nestjs/common';
import { isPerson, refuseUnlessPerson } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Commitments } from '@safeguard/audit';
import {
  addDays,
  dayOf,
  isUuid,
  messageOf,
  PartnerKeptAway,
  partnerOrganisationOf,
  PartnerOut,
  PartnerTransferGround,
} from '@safeguard/contracts';
import type { PartnerNameAnswer, PartnerNameQuestion } from '@safeguard/contracts';
import { SecondPersonCheck, Outbox } from '@safeguard/messaging';
import {
  asSystem,
  badCursor,
  changesBetween,
  decodeCursor,
  optionalCursor,
  readPage,
  recordAudit,
  SYSTEM,
  Transactions,
} from '@safeguard/persistence';
import type { Changes, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import type { PartnerVetting } from '../../matching/candidate.js';
import { DECLARATION_DAYS, isExcludedPartner, vettingBlockers } from '../../matching/partner-eligibility.js';
import {
  authorityOf,
  isContactChangeByPartner,
  isOperator,
  mayVet,
  refuseReplacingProposal,
  revisionChanged,
  mayEditPartner,
  notFound,
  requirePartner,
  requireRightToVet,
  requireVetter,
  seesAllPartners,
} from './partner-access.service.js';
import type { WantedPartnerDto } from './partner-view.dto.js';
import { partnerView } from './partner-view.js';
import type { PartnerPlace, WithVettingStatus } from './partner-view.js';
import type { ConflictDeclarationDto, PartnerChangeDto, PartnerDto, PartnerPageDto } from './partner.dto.js';
import {
  dropProposedConflicts,
  firstOperatorOf,
  insertPartner,
  insertPlaces,
  listPartners,
  lockPartner,
  readPartner,
  mayBeAskedAboutCase,
  transferGrounds,
  updatePartner,
  updatePlaces,
} from './partner.queries.js';
import type { PartnerFields, PartnerRow } from './partner.queries.js';
import { NewAddressService } from '../../support/support-request/new-address.service.js';
import { agreedChange, splitVettedChange, splitUnvettedChange, mergeProposals, remainingProposal } from './four-eyes.js';
import type { PartnerChange, StatedPlace } from './four-eyes.js';
import { wantedPartners } from './coverage-gap.queries.js';
import { possiblyExcludedPartners } from './excluded-partners.queries.js';
import { secondPersonAlert } from './second-person-alert.js';
import { vettingErrors } from './vetting-errors.js';

const MAX_COVERAGE_GAPS = 1_000;
const NEW_PARTNER: PartnerVetting = {
  status: 'invited',
  vettingExpiresOn: null,
  registrationExpiresOn: null,
  codeOfConductOn: null,
  dataProtectionUntil: null,
  conflicts: [],
  conflictDeclaredOn: null,
};

type PartnerShown = WithVettingStatus<PartnerRow> & { readonly mayVet: boolean };
interface NotTaken {
  readonly notTaken?: readonly string[];
}
type RequestedChange = Omit<PartnerChangeDto, 'places'> & Pick<PartnerChange, 'places'>;
type AppliedChange = PartnerFields & Pick<PartnerChange, 'places'> & NotTaken;

/** Manages the partner directory. Every transaction runs as the caller, so row-level security shows a partner only itself. */
@Injectable()
export class PartnerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly commitments: Commitments,
    private readonly secondPersonCheck: SecondPersonCheck,
    private readonly newAddress: NewAddressService,
    private readonly outbox: Outbox,
  ) {}

  async list(caller: Caller, page: PartnerPageDto): Promise<{ items: readonly PartnerShown[]; nextCursor?: string }> {
    const filter = {
      country: page.country ?? null,
      status: page.status ?? null,
      organisation: seesAllPartners(caller) ? null : caller.organisation,
      among: page.organisation ?? null,
      // A case that was taken over may still name a partner of its former authority.
      authority: page.organisation === undefined ? authorityOf(caller) : undefined,
      declaredBefore: page.undeclared === true ? addDays(dayOf(this.clock.now()), -DECLARATION_DAYS) : null,
    };
    const { items, next } = await readPage(page, {
      decode: decodeNameAndId,
      rows: (after, limit) => this.transactions.run(caller, (tx) => listPartners(tx, filter, after ?? null, limit)),
      positionOf: ({ name, partnerId }) => [name, partnerId],
    });
    return { items: items.map((row) => this.shown(caller, row)), ...optionalCursor(next) };
  }

  /**
   * Lists the destinations that lack a partner, without naming cases. An authority sees only the destinations of its own returns; operators
   * and monitors see all.
   */
  async wanted(caller: Caller): Promise<{ items: readonly WantedPartnerDto[] }> {
    if (!seesAllPartners(caller)) throw new Problem('forbidden', 403, 'Your role cannot view gaps in partner coverage.');
    const today = dayOf(this.clock.now());
    return { items: await this.transactions.run(caller, (tx) => wantedPartners(tx, today, MAX_COVERAGE_GAPS)) };
  }

  read(caller: Caller, partnerId: string): Promise<PartnerShown> {
    return this.transactions.run(caller, async (tx) => this.shown(caller, await requirePartner(tx, partnerId)));
  }

  /** Returns the partner's name and phone number, and whether it may be sent a link about the case. */
  forLetter({ partnerId, caseRef }: PartnerNameQuestion): Promise<PartnerNameAnswer> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const partner = await readPartner(tx, partnerId);
      const contact = { name: partner?.name ?? null, phone: partner?.contactPhone ?? null };
      return caseRef === undefined ? contact : { ...contact, mayBeAsked: await mayBeAskedAboutCase(tx, partnerId, caseRef) };
    });
  }

  /** Adds a candidate partner. Creating it as vetted needs a complete checklist, and then a second operator. */
  create(caller: Caller, dto: PartnerDto): Promise<PartnerShown> {
    requireVetter(caller);
    const addedBy = isOperator(caller) ? null : caller.organisation;
    if (addedBy !== null && dto.organisation != null)
      throw invalidField('#/organisation', 'derived', 'must be left out: it is derived from the name');
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const partnerId = newId();
      const { organisation: chosen, places, ...fields } = dto;
      const organisation = chosen ?? partnerOrganisationOf(dto.name, addedBy);
      if (dto.status === 'vetted') refuseOpenVetting({ ...NEW_PARTNER, ...sentFields(fields) }, dayOf(at));
      const firstApproval = dto.status === 'vetted' ? firstOperatorFields(caller, 'invited') : {};
      await insertPartner(tx, partnerId, organisation, { ...fields, ...firstApproval, addedBy, forAllAuthorities: addedBy === null }, at);
      await insertPlaces(tx, partnerId, places.map(placeOf));
      const made = await requirePartner(tx, partnerId);
      await this.outbox.add(tx, [...secondPersonAlert(null, made, caller, at), ...groundMessages(null, made, at)]);
      const detail = { organisation, changes: this.changes({}, made) };
      await recordAudit(tx, { action: 'partner.create', caller, subject: partnerId, detail }, at);
      return this.shown(caller, made);
    });
  }

  /**
   * Updates a partner. Vetting it, or extending trust in a vetted partner, needs two people who may vet it, because people are handed
   * over to partners. The second may change nothing else in the same request. A coordinator may propose their own partner's contact details,
   * which one of those people then confirms.
   */
  async change(caller: Caller, partnerId: string, version: number, dto: PartnerChangeDto): Promise<PartnerShown & NotTaken> {
    const isOwnContact = isContactChangeByPartner(caller, sentFields(dto));
    if (!isOwnContact) requireVetter(caller);
    const isSecondOperator = isVettedOnly(dto) && (await this.isSecondOperator(caller, partnerId, version));
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const { wasVetted } = await lockPartner(tx, partnerId);
      const before = await requirePartner(tx, partnerId);
      if (isOwnContact) refuseReplacingProposal(before);
      else requireRightToVet(caller, before, dto.forAllAuthorities ?? (isSecondOperator && before.proposed?.forAllAuthorities === true));
      refuseDatedAhead(dto, before, dayOf(at));
      const confirmsProposal = isSecondOperator && before.proposed !== null;
      if (dto.status === 'vetted' && before.status !== 'vetted' && !confirmsProposal)
        refuseOpenVetting({ ...before, ...sentFields(dto) }, dayOf(at));
      const { added, stated } = splitNewPlaces(dto.places ?? []);
      const {
        places = [],
        notTaken,
        ...fields
      } = resolveChange(
        { ...before, wasVetted, places: [...before.places, ...added] },
        { ...sentFields(dto), places: stated },
        isSecondOperator,
        caller,
      );
      // The order matters: the database checks place changes against the stored partner, which must still have the proposal or no longer be
      // vetted.
      if (isSecondOperator) await this.updateExistingPlaces(tx, partnerId, places);
      if ((await updatePartner(tx, partnerId, version, fields, at)) === null) throw revisionChanged(before.version);
      if (!isSecondOperator) await this.updateAndAddPlaces(tx, partnerId, places, added);
      const after = await requirePartner(tx, partnerId);
      if (after.contactEmail !== before.contactEmail) await this.newAddress.write(tx, partnerId, at);
      await this.outbox.add(tx, [
        ...exclusionMessages(before, after, at),
        ...secondPersonAlert(before, after, caller, at),
        ...groundMessages(before, after, at),
      ]);
      // A declared move changes no visible field but ends confirmations, so it is audited explicitly.
      const detail = { changes: this.changes(before, after), ...(places.some(({ moved }) => moved === true) ? { moved: true } : {}) };
      await recordAudit(tx, { action: 'partner.change', caller, subject: partnerId, detail }, at);
      return { ...this.shown(caller, after), ...(notTaken && { notTaken }) };
    });
  }

  /**
   * Whether the caller is a different person from the first operator. Runs before the transaction, so that the partner is not locked during
   * the call to another service.
   */
  private async isSecondOperator(caller: Caller, partnerId: string, version: number): Promise<boolean> {
    const first = await this.transactions.run(caller, (tx) => firstOperatorOf(tx, partnerId, version));
    return first !== undefined && (await this.secondPersonCheck.areDifferentPeople(first, caller));
  }

  /** Updates existing places first, because a new place may take a label that one of them gives up. */
  private async updateAndAddPlaces(tx: Tx, partnerId: string, places: readonly StatedPlace[], added: PartnerPlace[]): Promise<void> {
    const further = places.filter(({ placeId }) => added.some((place) => place.placeId === placeId));
    const known = places.filter((place) => !further.includes(place));
    await this.updateExistingPlaces(tx, partnerId, known);
    await insertPlaces(tx, partnerId, added);
    await this.updateExistingPlaces(tx, partnerId, further);
  }

  private async updateExistingPlaces(tx: Tx, partnerId: string, places: NonNullable<PartnerChange['places']>): Promise<void> {
    const known = places.flatMap(({ placeId, premises = null, moved, ...place }) =>
      placeId === undefined ? [] : [{ ...placeOf(place), placeId, premises, moved: moved === true }],
    );
    if (known.length > 0 && (await updatePlaces(tx, partnerId, known)) !== known.length)
      throw invalidField('#/places', 'place', 'names a place that this partner does not have there');
  }

  /**
   * Records the yearly declaration (docs/concepts/support.md). A partner may add conflicts but not remove any, because its own statement
   * cannot end an inquiry.
   */
  declareConflicts(caller: Caller, partnerId: string, dto: ConflictDeclarationDto): Promise<PartnerShown> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const before = await requirePartner(tx, partnerId);
      if (!mayEditPartner(caller, before)) throw notFound();
      const conflicts = [...new Set([...before.conflicts, ...dto.conflicts])].sort();
      const fields = { conflicts, conflictDeclaredOn: dayOf(at) };
      if ((await updatePartner(tx, partnerId, before.version, fields, at)) === null) throw revisionChanged(before.version);
      // Drops a pending proposal to end conflicts. A conflict that is declared again may be a new inquiry, unknown to the operator who made
      // the proposal.
      if (dto.conflicts.length > 0) await asSystem(tx, () => dropProposedConflicts(tx, partnerId));
      const after = await requirePartner(tx, partnerId);
      await this.outbox.add(tx, [...exclusionMessages(before, after, at), ...secondPersonAlert(before, after, caller, at)]);
      const detail = { conflicts: dto.conflicts, changes: changesBetween({ conflicts: before.conflicts }, { conflicts }) };
      await recordAudit(tx, { action: 'partner.declare-conflicts', caller, subject: partnerId, detail }, at);
      return this.shown(caller, after);
    });
  }

  /**
   * Publishes all partner exclusions and grounds for transfers again, so that a lost message has no lasting effect. Returns
   * 0, because one round publishes them all.
   */
  publishExclusions(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const exclusions = (await possiblyExcludedPartners(tx)).map((each) =>
        messageOf(PartnerKeptAway, { ...each, at: each.at.toISOString() }),
      );
      const grounds = (await transferGrounds(tx)).map((each) => messageOf(PartnerTransferGround, { ...each, at: each.at.toISOString() }));
      await this.outbox.add(tx, [...exclusions, ...grounds]);
      return 0;
    });
  }

  /** Returns the changes for the audit log, with contact details and premises replaced by cryptographic commitments to hide them. */
  private changes(before: Partial<PartnerRow>, after: PartnerRow): Changes {
    const auditView = (partner: Partial<PartnerRow>): object =>
      this.commitments.replaceFields(partner, 'contactEmail', 'contactPhone', 'places', 'proposed');
    return changesBetween(auditView(before), auditView(after));
  }

  private shown(caller: Caller, partner: PartnerRow): PartnerShown {
    const mayEdit = mayEditPartner(caller, partner);
    const view = partnerView(mayEdit ? partner : { ...partner, proposed: null }, dayOf(this.clock.now()), mayEdit);
    return { ...view, mayVet: mayVet(caller, partner) };
  }
}

/** Tells intake of a changed ground for transfers, which it logs with each handover. */
function groundMessages(before: PartnerRow | null, { partnerId, transferGround: ground }: PartnerRow, at: Date): object[] {
  return ground === (before?.transferGround ?? null) ? [] : [messageOf(PartnerTransferGround, { partnerId, ground, at: at.toISOString() })];
}

/**
 * Returns the messages to publish when a partner is excluded or readmitted. Intake may have sent the partner a link, or hold its evidence,
 * in cases unknown to this service.
 */
export function exclusionMessages(before: PartnerRow, after: PartnerRow, at: Date): object[] {
  if (isExcludedPartner(before) === isExcludedPartner(after)) return [];
  const byCountry = [...new Set(after.places.map(({ country }) => country))].map((country) =>
    messageOf(PartnerOut, { country, partnerId: after.partnerId, admitted: !isExcludedPartner(after), at: at.toISOString() }),
  );
  return [
    ...byCountry,
    messageOf(PartnerKeptAway, { organisation: after.organisation, isOut: isExcludedPartner(after), at: at.toISOString() }),
  ];
}

/**
 * Records the first operator's decision, and keeps the status until a second agrees. Machine accounts are refused, because their operator
 * could then confirm their own change.
 */
function firstOperatorFields(caller: Caller, status: PartnerVetting['status']): PartnerFields {
  refuseUnlessPerson(caller);
  return { status, checkedBy: caller.userId, checkedPerson: caller.person ?? null };
}

/** Returns the fields that this request changes: all of them, the part that one operator may apply, or the first operator's proposal. */
function resolveChange(
  before: PartnerRow & { readonly wasVetted: boolean },
  { status: wanted, ...dto }: RequestedChange,
  isSecondOperator: boolean,
  caller: Caller,
): AppliedChange {
  if (isSecondOperator)
    return before.proposed === null ? { status: 'vetted' } : { ...agreedChange(before, before.proposed), proposed: null };
  const vets = wanted === 'vetted' && before.status !== 'vetted';
  // Only a new vetting ends a suspension.
  const needsTwoOperators = vets || (before.wasVetted && before.status === 'suspended' && wanted === 'invited');
  const status = needsTwoOperators ? before.status : (wanted ?? before.status);
  const alone: AppliedChange = before.wasVetted ? singleOperatorChange(before, dto, status, caller) : { ...dto, status };
  if (!needsTwoOperators) return alone;
  // A second operator confirms a proposal and a vetting with the same request, so only one of the two may be pending at a time.
  if (vets && before.proposed === null && alone.proposed == null) return { ...alone, ...firstOperatorFields(caller, status) };
  return { ...alone, notTaken: ['status', ...(alone.notTaken ?? [])] };
}

/** Returns what a single operator may change for a partner that is or was vetted. `status` is the partner's status after the change. */
function singleOperatorChange(before: PartnerRow, dto: PartnerChange, status: PartnerRow['status'], caller: Caller): AppliedChange {
  const { now, waits } = status === 'vetted' ? splitVettedChange(before, dto) : splitUnvettedChange(before, dto);
  const earlier = remainingProposal(before, before.proposed, now);
  const atOnce = { status, proposed: earlier, ...sentFields(now) };
  if (Object.keys(waits).length === 0) return atOnce;
  const changesMore = Object.keys(now).some((name) => name !== 'places' || now.places?.length !== 0);
  // Applies only the immediate part, because a status change discards proposals and a machine account cannot make any. Refusing the whole
  // request would also lose a suspension or a new conflict.
  if (status !== before.status || (!isPerson(caller) && changesMore)) return { ...atOnce, notTaken: Object.keys(waits) };
  return { ...now, ...firstOperatorFields(caller, status), proposed: mergeProposals(before.firstWordIsYours ? earlier : null, waits) };
}

const isVettedOnly = (dto: PartnerChangeDto): boolean => dto.status === 'vetted' && Object.keys(sentFields(dto)).length === 1;

/** Refuses to vet a partner while a point of the checklist is open (docs/concepts/support.md#matching). */
function refuseOpenVetting(partner: PartnerVetting, today: string): void {
  const obstacles = vettingBlockers({ ...partner, status: 'vetted' }, today);
  if (obstacles.length === 0) return;
  const errors = vettingErrors(partner, obstacles);
  throw new Problem('vetting-incomplete', 409, 'The vetting checklist is incomplete. `obstacles` lists what is missing.', {
    obstacles,
    errors,
  });
}

/** Refuses a document dated in the future. It would count as missing until that date, which would end all the partner's confirmations. */
function refuseDatedAhead(dto: PartnerChangeDto, before: PartnerVetting, today: string): void {
  const ahead = (['codeOfConductOn', 'conflictDeclaredOn'] as const).filter(
    (name) => dto[name] !== before[name] && (dto[name] ?? '') > today,
  );
  if (ahead.length > 0)
    throw new FieldProblems(
      ahead.map((name) => ({ pointer: `#/${name}`, rule: 'not-in-future', detail: `must not be later than ${today} (UTC)` })),
    );
}

function placeOf(place: StatedPlace): PartnerPlace {
  return { placeId: newId(), country: place.country, regions: place.regions ?? [], premises: place.premises ?? [], label: place.label };
}

/** Separates out the new places. Each is stored without districts, which are then added under the same rules as for existing places. */
function splitNewPlaces(places: readonly StatedPlace[]): { added: PartnerPlace[]; stated: StatedPlace[] } {
  const further = places.filter(({ placeId }) => placeId === undefined).map(placeOf);
  return {
    added: further.map((place) => ({ ...place, premises: [] })),
    stated: [...places.filter(({ placeId }) => placeId !== undefined), ...further],
  };
}

/** Drops the fields that were not sent. A DTO has every field of its class, and unsent fields are undefined. */
function sentFields<T extends object>(dto: T): Partial<{ [K in keyof T]: Exclude<T[K], undefined> }> {
  return Object.fromEntries(Object.entries(dto).filter(([, value]) => value !== undefined)) as Partial<{
    [K in keyof T]: Exclude<T[K], undefined>;
  }>;
}

function decodeNameAndId(cursor: string): { name: string; id: string } {
  const [name, id] = decodeCursor(cursor, 2);
  if (!isUuid(id)) throw badCursor();
  return { name: String(name), id };
}
