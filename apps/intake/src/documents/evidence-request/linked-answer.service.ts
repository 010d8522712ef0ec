import type { Readable } from 'node:stream';
import { Injectable, Logger } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { chooseLanguage, languageOfKnown } from '@safeguard/pages';
import type { Asking, Language } from '@safeguard/pages';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { CaseVaults } from '../evidence-file/case-vaults.service.js';
import { EvidenceFileService } from '../evidence-file/evidence-file.service.js';
import { ReceivedFiles } from '../evidence-file/received-files.service.js';
import type { ReceivedFile } from '../evidence-file/received-files.service.js';
import type { EvidenceInput } from '../../registration/evidence/read-evidence.js';
import type { SealedRequest } from '../../vault/identity-vault/sealed-values.js';
import type { Situation } from '../../registration/task-form/situation.js';
import { TASK_PARTS } from '../../person/rules/task-rules.js';
import { NO_PATCH } from '../../registration/revision/read-patch.js';
import { RevisionService } from '../../registration/revision/revision.service.js';
import { isForAnotherPlan } from './plan-mismatch.js';
import { linkedTask } from './linked-task.js';
import { readLinkedForm } from './read-linked-form.js';
import type { LinkedAnswer } from './read-linked-form.js';
import { AskedPartnerService } from './asked-partner.service.js';
import {
  currentSituation,
  findRequest,
  noteAnswer,
  obstacleToAsking,
  obstacleToHearing,
  requestBehind,
} from './evidence-request.queries.js';
import { readForm } from './posted-form.loader.js';
import type { PostedForm } from './posted-form.loader.js';
import { messagePage, requestPage } from './request-page.js';
import type { AskedRecord, FieldMessage, FilledIn, PageMessage } from './request-page.js';
import { isHandedOver, linkRefusal } from './request-status.js';
import type { LinkedRequest } from './request-status.js';
import { linked, SignedLinks } from './signed-links.service.js';

export interface Page {
  readonly status: number;
  readonly html: string;
}

/** A link that works: who follows it, and what they were asked. */
interface OpenLink {
  readonly sealed: SealedRequest;
  readonly link: LinkedRequest;
  readonly caller: Caller;
  readonly language: Language;
  readonly asked: AskedRecord;
  readonly caseRef: string;
  readonly situation: Situation;
}
type Taken = ReceivedFile & { readonly name: string };
type Form = PostedForm<Taken>;

const STATUS: Readonly<Record<PageMessage, number>> = { done: 200, used: 410, expired: 410, revoked: 410, unknown: 404, later: 503 };

const CONFLICTS: readonly string[] = ['invalid-fields', 'senior-required', 'word-of-the-person'];

class LinkOver extends Error {
  constructor(readonly why: PageMessage) {
    super(`the link is over: ${why}`);
  }
}

/** The page behind a link: shows what is asked, and records the answer once (docs/concepts/evidence.md, basis `issued`). */
@Injectable()
export class LinkedAnswerService {
  private readonly logger = new Logger(LinkedAnswerService.name);

  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly revisions: RevisionService,
    private readonly vaults: CaseVaults,
    private readonly received: ReceivedFiles,
    private readonly files: EvidenceFileService,
    private readonly links: SignedLinks,
    private readonly partner: AskedPartnerService,
    private readonly clock: Clock,
  ) {}

  /** Records no answer: mail programs and scanners follow links. */
  show(token: string, reader: Asking): Promise<Page> {
    return this.onPage(reader, async () => {
      const open = await this.open(token, reader);
      return { status: 200, html: requestPage(open.language, open.asked) };
    });
  }

  /** Records what the issuer filled in and signed; a second time, late or forged it does nothing and says so. */
  answer(token: string, body: Readable, contentType: string, reader: Asking): Promise<Page> {
    return this.onPage(reader, async () => {
      const open = await this.open(token, reader);
      const form = await readForm(body, contentType, async (content, name) => ({
        ...(await this.received.receive(open.caller, open.caseRef, content)),
        name,
      }));
      const file = form.file !== undefined && 'taken' in form.file ? form.file.taken : undefined;
      let isKept = false;
      try {
        const read = this.read(form, open);
        if ('mistakes' in read) return { status: 422, html: requestPage(open.language, open.asked, read) };
        isKept = await this.record(open, read, file).catch(async (error: unknown) => {
          // Of answers that come at once, one closes the case to the others: they are told why.
          const authority = await this.authorityBehind(open.link);
          // Handed over while the form was on its way: sent again, a danger is heard.
          throw authority === open.caller.organisation ? error : new LinkOver('later');
        });
        return said(open.language, 'done');
      } catch (error) {
        if (open.asked.task === undefined || !(error instanceof Problem) || !CONFLICTS.includes(error.slug)) throw error;
        return {
          status: 422,
          html: requestPage(open.language, open.asked, { values: form.fields, mistakes: new Map(), isConflict: true }),
        };
      } finally {
        if (file !== undefined && !isKept) await this.received.discard(open.caller, file.fileId);
      }
    });
  }

  /** Refusals as a page in the language of whoever reads it; what is not theirs to mend is for later. */
  private async onPage(reader: Asking, work: () => Promise<Page>): Promise<Page> {
    try {
      return await work();
    } catch (error) {
      if (error instanceof LinkOver) return said(chooseLanguage(reader), error.why);
      if (!(error instanceof Problem)) throw error;
      if (error.slug === 'case-ended' || error.slug === 'not-found') return said(chooseLanguage(reader), 'revoked');
      if (error.status >= 500) return said(chooseLanguage(reader), 'later');
      throw error;
    }
  }

  private async open(token: string, reader: Asking): Promise<OpenLink> {
    const link = this.links.read(token);
    if (link === undefined) throw new LinkOver('unknown');
    const authority = await this.authorityBehind(link);
    if (await this.partner.endIfOut(link, authority)) throw new LinkOver('revoked');
    return this.transactions.run(linked(link, authority), async (tx) => {
      const request = await findRequest(tx, link.requestId);
      if (request === undefined || request.isCaseOver) throw new LinkOver('revoked');
      const now = this.clock.now();
      const caller = linked(link, authority, request.issuerRole);
      const vault = (await this.vaults.open(tx, [request.returnId])).get(request.returnId);
      if (vault === undefined) throw new LinkOver('revoked');
      await recordAudit(
        tx,
        { action: 'return.ask-evidence', caller, subject: request.caseRef, detail: { act: 'open-link', ...link } },
        now,
      );
      const { kinds, issuerRole, linkExpiresAt: expiresAt, caseRef } = request;
      const sealed = vault.open(`request:${link.requestId}`, request.sealed);
      const persons = await this.namesOf(sealed);
      const isWithheld = (await obstacleToAsking(tx, request, persons)) !== null;
      if (isWithheld && (await obstacleToHearing(tx, request, persons)) !== null) throw new LinkOver('revoked');
      const by = { authority: request.askingAuthority, isAdverseOnly: isWithheld || isHandedOver(request), isWithheld };
      const situation = await currentSituation(tx, request.returnId);
      const task = by.isAdverseOnly ? undefined : taskOf(sealed, kinds, situation);
      const asked = {
        ...by,
        ...(task && { task }),
        reference: caseRef.slice(0, 8),
        kinds,
        issuerRole,
        persons,
        expiresAt,
        today: dayOf(now),
      };
      const language = languageOfKnown(reader, [request.language]);
      return { link, caller, language, asked, caseRef, sealed, situation };
    });
  }

  /** Whom the issuer is asked about; who was erased since is not named any more, and alone no reason to ask. */
  private async namesOf({ persons }: SealedRequest): Promise<SealedRequest['persons']> {
    const own = await this.vaults.ofPersons(persons.map(({ personRef }) => personRef));
    const known = persons.filter(({ personRef }) => own.knows(personRef));
    if (known.length === 0 && persons.length > 0) throw new LinkOver('revoked');
    return known.map(({ personRef, label }) => ({ personRef, label: own.open(`label:${personRef}`, Buffer.from(label, 'base64')) }));
  }

  /** Whose case a link opens, for as long as it does; the database opens it no longer either. */
  private async authorityBehind(link: LinkedRequest): Promise<string> {
    const request = await this.transactions.run(linked(link, ''), (tx) => requestBehind(tx, link.requestId));
    if (request === undefined) throw new LinkOver('unknown');
    const refusal = linkRefusal(request, link.linkNumber, this.clock.now());
    if (refusal !== null) throw new LinkOver(refusal);
    return request.authority;
  }

  private read(form: Form, { asked, sealed, situation }: OpenLink): FilledIn | LinkedAnswer {
    if (form.isExcessive) throw new Problem('unreadable-body', 400, 'The form contains unexpected fields.');
    const read = readLinkedForm(form.fields, asked, situation, sealed.partnerId ?? null);
    if (form.file === undefined || !('refused' in form.file)) return read;
    const filled = 'mistakes' in read ? read : { values: form.fields, mistakes: [] };
    return { ...filled, mistakes: new Map([...filled.mistakes, ['file', this.fileMistake(form.file.refused)]]) };
  }

  /** A finding must not wait for a scanner or a store: where the fault is ours, it is sent without its file. */
  private fileMistake(error: unknown): FieldMessage {
    if (!(error instanceof Problem) || error.status >= 500) {
      this.logger.error({ err: error }, 'a file cannot be taken: its issuer is asked to answer without it');
      return 'withoutFile';
    }
    if (error.slug === 'too-large') return 'largeFile';
    const rules = (error.members['errors'] ?? []) as readonly { readonly rule: string }[];
    return rules.some(({ rule }) => rule === 'file-infected') ? 'infectedFile' : 'wrongFile';
  }

  /** One transaction under the lock of the case: of two answers at once the second finds the link used. Says whether the file is kept. */
  private async record(
    { link, caller, caseRef, sealed, asked }: OpenLink,
    { evidence: answered, change }: LinkedAnswer,
    file: Taken | undefined,
  ): Promise<boolean> {
    const { fileId } = await this.cases.perform<{ readonly fileId: string | null }>(
      caller,
      { caseRef, right: 'return.evidence' },
      async (tx, standing, now) => {
        const request = await findRequest(tx, link.requestId);
        if (request?.authority !== caller.organisation) throw new LinkOver('revoked');
        const refusal = linkRefusal(request, link.linkNumber, now);
        if (refusal !== null) throw new LinkOver(refusal);
        const isFavourable = change !== undefined || answered.some(({ outcome }) => outcome !== 'adverse');
        if (isFavourable && (asked.isAdverseOnly || (await obstacleToAsking(tx, request, asked.persons)) !== null))
          throw new LinkOver('revoked');
        const travelling = await this.cases.travellers(tx, standing);
        const situation = await currentSituation(tx, standing.returnId);
        if (isForAnotherPlan(answered, sealed, situation.facts, situation.travelWindow)) throw new LinkOver('revoked');
        const evidence = answered.map((each) => aboutWhoWasAsked(each, sealed.onFile ?? [], travelling));
        const patch = { ...NO_PATCH, ...change?.(situation), evidence, act: { channel: 'link' } } as const;
        // As a revision, the issuer's answers count as the issuer's own statements, which the authority cannot simply remove.
        const kind = change === undefined ? 'add-evidence' : 'revise';
        const revised = await this.revisions.change(tx, caller, standing, { right: 'return.evidence', kind }, patch, now);
        const { evidenceIds } = revised.result;
        await noteAnswer(tx, link.requestId, evidenceIds, now);
        const by = { ...caller, whose: caller.actsAs ?? 'nobody', channel: 'link' };
        const kept = file === undefined ? null : await this.files.file(tx, by, standing, file, evidenceIds, file.name);
        return { ...revised, result: { fileId: kept } };
      },
    );
    return file !== undefined && fileId === file.fileId;
  }
}

/** The questions apply only to the plan and the people that the link was sent for. Otherwise the page takes a plain finding. */
function taskOf(sealed: SealedRequest, kinds: AskedRecord['kinds'], situation: Situation): AskedRecord['task'] {
  const part = TASK_PARTS.get(sealed.part ?? '');
  const hoped = kinds.map((kind) => ({ kind, outcome: 'favourable' }));
  const isOfSamePeople = situation.persons.every(({ personRef }) => sealed.onFile?.includes(personRef));
  if (part === undefined || !isOfSamePeople || isForAnotherPlan(hoped, sealed, situation.facts, situation.travelWindow)) return undefined;
  return linkedTask(
    part,
    situation,
    sealed.persons.map(({ personRef }) => personRef),
  );
}

/** The issuer speaks of those who were on the return when it was asked, not of who came since. A danger counts for whoever travels. */
function aboutWhoWasAsked(record: EvidenceInput, onFile: readonly string[], travelling: readonly string[]): EvidenceInput {
  const { persons = [], ...ofEverybody } = record;
  if (persons.length === 0 && (onFile.length === 0 || travelling.every((personRef) => onFile.includes(personRef)))) return record;
  const asked = persons.length === 0 ? onFile : persons;
  const still = asked.filter((personRef) => travelling.includes(personRef));
  // Whoever came since may be the one who is gone, with another birth date.
  const isPassedOn = record.outcome === 'adverse' && still.length < asked.length;
  const since = isPassedOn ? travelling.filter((personRef) => !onFile.includes(personRef) && !still.includes(personRef)) : [];
  if (still.length > 0) return { ...record, persons: [...still, ...since] };
  if (record.outcome === 'adverse') return ofEverybody;
  throw new LinkOver('revoked');
}

const said = (language: Language, message: PageMessage): Page => ({ status: STATUS[message], html: messagePage(language, message) });
