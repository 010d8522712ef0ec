import { addDays, dayOf, EVIDENCE_ISSUERS, EvidenceLetterDue, messageOf } from '@safeguard/contracts';
import { Injectable } from '@nestjs/common';
import { Directories } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { ActionResult } from '../../case/act/case-act.service.js';
import { CounsellingOrganisations } from '../counselling-organisation/counselling-organisation.service.js';
import { CaseVaults } from '../evidence-file/case-vaults.service.js';
import { base64 } from '../../vault/identity-vault/case-encryptor.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { currentEvidenceScope } from '../../registration/evidence/evidence-scope.js';
import { TASK_PARTS } from '../../person/rules/task-rules.js';
import { AskedPartnerService } from './asked-partner.service.js';
import type { AskedEvidenceDto, AskEvidenceDto, ConcernedPersonDto } from './evidence-request.dto.js';
import {
  countPersons,
  currentFacts,
  endRequest,
  findRequest,
  insertRequest,
  latestPhoneOf,
  blockerToAsking,
  renewLink,
} from './evidence-request.queries.js';
import { consentToAsk, isInterview, notIssuedBy } from './linked-kind.js';
import { wasTransferred, linkExpiry, statusOf } from './request-status.js';
import type { EvidenceRequest } from './request-status.js';
import { isForAnotherPlan } from './plan-mismatch.js';

const MAX_DAYS_AHEAD = 90;
const RIGHT = 'return.ask-evidence';

/**
 * Requests evidence from an issuer such as a physician, lawyer or prosecutor. A link lets the issuer fill in exactly the requested records.
 */
@Injectable()
export class EvidenceRequestService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly vaults: CaseVaults,
    private readonly outbox: Outbox,
    private readonly directories: Directories,
    private readonly partner: AskedPartnerService,
    private readonly counselling: CounsellingOrganisations,
  ) {}

  /**
   * Sends the link to the issuer by letter. The requester never gets the link, because they could then sign any evidence they want. Throws
   * `origin-not-consented` or `asylum-open` (409).
   */
  async ask(caller: Caller, caseRef: string, dto: AskEvidenceDto): Promise<AskedEvidenceDto> {
    const partnerRefusal = await this.partner.refusal(caseRef, dto.partnerId ?? null);
    const persons = dto.persons ?? []; // A form sends null if the field was left out.
    const refs = persons.map(({ personRef }) => personRef);
    const refuse = async (tx: Tx, { returnId }: CaseSnapshot, now: Date): Promise<readonly string[]> => {
      validateRequest(dto, dayOf(now));
      this.rejectAuthorityAddress(dto.email);
      if (partnerRefusal !== null) throw partnerRefusal;
      await requirePersonsOnCase(tx, returnId, persons);
      await requireOriginContactAllowed(tx, { returnId, issuerRole: dto.issuerRole, kinds: dto.kinds }, persons);
      return refs;
    };
    const ask = async (tx: Tx, snapshot: CaseSnapshot, now: Date): Promise<ActionResult<AskedEvidenceDto>> => {
      await refuse(tx, snapshot, now);
      const { returnId } = snapshot;
      const { kinds, issuerRole, language, dueOn, email, partnerId = null, part = null } = dto;
      const organisation = isInterview(kinds) ? await this.counselling.requireRegistered(tx, snapshot.organisation, email) : undefined;
      const counsellingOrganisationId = organisation?.organisationId ?? null;
      const requestId = newId();
      const letterId = newId();
      const payload = { requestId, kinds, issuerRole, dueOn };
      const { actId } = await this.acts.record(tx, snapshot, { kind: 'ask-evidence', caller, right: RIGHT, payload });
      const vault = await this.vaults.withPersons(tx, returnId, refs);
      const labelled = persons.map(({ personRef, label }) => ({ personRef, label: base64(vault.encrypt(`label:${personRef}`, label)) }));
      const onFile = await this.cases.travellers(tx, snapshot);
      const madeFor = currentEvidenceScope(await currentFacts(tx, returnId));
      const plannedFor = snapshot.current?.window ?? null;
      const note = dto.note ?? undefined;
      const askerName = caller.machine === true ? undefined : caller.name;
      const content = { persons: labelled, onFile, madeFor, plannedFor, email, partnerId, part, note, askerName };
      const sealed = vault.encrypt(`request:${requestId}`, content);
      const askerPhone = dto.phone ?? (await latestPhoneOf(tx, caller.userId));
      const linkExpiresAt = linkExpiry(dueOn, now);
      const asking = { requestId, returnId, kinds, issuerRole, language, dueOn, linkExpiresAt, actId, sealed, letterId };
      await insertRequest(tx, { ...asking, counsellingOrganisationId, askedBy: caller.userId, askerPhone, askedAt: now });
      await this.send(tx, letterId);
      return { result: { requestId, expiresAt: linkExpiresAt.toISOString() } };
    };
    return this.cases.perform(caller, { caseRef, right: RIGHT }, ask, refuse);
  }

  /**
   * Sends the issuer a new link, and the previous one stops working. Throws `request-outdated`, `origin-not-consented` or `asylum-open`
   * (409).
   */
  remind(caller: Caller, caseRef: string, requestId: string): Promise<AskedEvidenceDto> {
    return this.withOpenRequest<AskedEvidenceDto>(caller, caseRef, requestId, 'remind-evidence', async (tx, request, now, { current }) => {
      if (wasTransferred(request))
        throw new Problem(
          'request-outdated',
          409,
          'This request was made by the authority that previously held the case. Create a new request.',
        );
      const vault = (await this.vaults.open(tx, [request.returnId])).get(request.returnId);
      const asked = vault?.decrypt(`request:${requestId}`, request.sealed);
      const favourableRecords = request.kinds.map((kind) => ({ kind, outcome: 'favourable' }));
      if (
        asked !== undefined &&
        isForAnotherPlan(favourableRecords, asked, await currentFacts(tx, request.returnId), current?.window ?? null)
      )
        throw new Problem(
          'request-outdated',
          409,
          'This request was for another destination, date, route or escort. Create a new request.',
        );
      await requireOriginContactAllowed(tx, request, asked?.persons ?? []);
      if (isInterview(request.kinds)) await this.counselling.requireRegistered(tx, request.authority, asked?.email ?? '');
      const expiresAt = linkExpiry(request.dueOn, now);
      const letterId = newId();
      await renewLink(tx, requestId, letterId, expiresAt);
      await this.send(tx, letterId);
      return { requestId, expiresAt: expiresAt.toISOString() };
    });
  }

  /** Staff of an authority must sign in, so that separation of duties applies to them. They are never sent a link. */
  private rejectAuthorityAddress(email: string): void {
    if (!this.directories.includesAddress(email)) return;
    const detail = 'must not be an address of an authority whose staff sign in directly';
    throw invalidField('#/email', 'address-outside', detail);
  }

  private async send(tx: Tx, letterId: string): Promise<void> {
    await this.outbox.add(tx, [messageOf(EvidenceLetterDue, { letterId })]);
  }

  /** Cancels a request that is no longer needed. Its link stops working. */
  async end(caller: Caller, caseRef: string, requestId: string): Promise<{ readonly requestId: string }> {
    await this.withOpenRequest(caller, caseRef, requestId, 'end-evidence-request', async (tx, _, now) => {
      await endRequest(tx, requestId, now);
      return { requestId };
    });
    return { requestId };
  }

  /** Performs an action on an unanswered request. Throws `not-found` (404) or `request-over` (409). */
  private withOpenRequest<T extends object>(
    caller: Caller,
    caseRef: string,
    requestId: string,
    kind: 'remind-evidence' | 'end-evidence-request',
    work: (tx: Tx, request: EvidenceRequest, now: Date, snapshot: CaseSnapshot) => Promise<T>,
  ): Promise<T> {
    return this.cases.perform(caller, { caseRef, right: RIGHT }, async (tx, snapshot, now) => {
      const request = await findRequest(tx, requestId);
      if (request?.returnId !== snapshot.returnId) throw new Problem('not-found', 404, 'There is no such request on this case.');
      // An interview is corrected through its own request, because only the same author may take back a reported risk.
      const isCorrection = kind === 'remind-evidence' && isInterview(request.kinds);
      if ((request.answeredAt !== null && !isCorrection) || request.endedAt !== null) {
        throw new Problem('request-over', 409, 'This request has already been answered or cancelled.', { state: statusOf(request, now) });
      }
      const result = await work(tx, request, now, snapshot);
      await this.acts.record(tx, snapshot, { kind, caller, right: RIGHT, payload: { requestId, kinds: request.kinds } });
      return { result };
    });
  }
}

function validateRequest({ kinds, issuerRole, partnerId, part, dueOn, note, persons }: AskEvidenceDto, today: string): void {
  const foreign = notIssuedBy(issuerRole, kinds).map((kind) => ({
    pointer: '#/issuerRole',
    rule: 'evidence-issuerRole',
    detail: `must be ${EVIDENCE_ISSUERS[kind].join(' or ')} for ${kind}`,
  }));
  if (typeof partnerId === 'string' && issuerRole !== 'partner')
    foreign.push({ pointer: '#/partnerId', rule: 'evidence-partnerId', detail: 'is allowed only with issuerRole partner' });
  if (typeof part === 'string' && !kinds.every((kind) => TASK_PARTS.get(part)?.records?.some((record) => record.kind === kind)))
    foreign.push({ pointer: '#/part', rule: 'task-part', detail: 'must be a part of a task that provides all these kinds' });
  // Without this, a note would identify the person to a partner that is asked without their consent.
  if (typeof note === 'string' && issuerRole === 'partner' && consentToAsk(issuerRole, kinds, (persons ?? []).length > 0) === null)
    foreign.push({ pointer: '#/note', rule: 'evidence-note', detail: 'must be left out, because this request to a partner names nobody' });
  if (isInterview(kinds) && kinds.length > 1)
    foreign.push({ pointer: '#/kinds', rule: 'evidence-kind', detail: 'must name the interview (EV-36) alone' });
  const isInTime = dueOn >= today && dueOn <= addDays(today, MAX_DAYS_AHEAD);
  const late = { pointer: '#/dueOn', rule: 'due-day', detail: `must be today or one of the next ${String(MAX_DAYS_AHEAD)} days` };
  const errors = isInTime ? foreign : [...foreign, late];
  if (errors.length > 0) throw new FieldProblems(errors);
}

async function requirePersonsOnCase(tx: Tx, returnId: string, persons: readonly ConcernedPersonDto[]): Promise<void> {
  const refs = persons.map(({ personRef }) => personRef);
  if (refs.length === 0 || (await countPersons(tx, returnId, refs)) === refs.length) return;
  throw invalidField('#/persons', 'person-known', 'must be persons of this return');
}

async function requireOriginContactAllowed(...asking: Parameters<typeof blockerToAsking>): Promise<void> {
  const obstacle = await blockerToAsking(...asking);
  if (obstacle === null) return;
  if (obstacle === 'SG-20')
    throw new Problem(
      'asylum-open',
      409,
      'Authorities in the country of origin cannot be contacted while asylum status is unresolved (SG-20).',
    );
  throw new Problem(
    'origin-not-consented',
    409,
    'Enquiries in the country of origin require the person’s consent. Record that consent first.',
    {
      consent: obstacle,
    },
  );
}
