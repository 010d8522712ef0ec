import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { FindingsAnswer, FindingsQuestion, messageOf, MAX_EXPORT_ENTRIES, ReviewsAnswer, ReviewsQuestion } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { RabbitMqClient } from '@safeguard/messaging';
import type { PersonLanguage } from '@safeguard/contracts';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, Problem } from '@safeguard/platform';
import { redactFactNames } from '../../case/act/named-facts.js';
import { notFound, requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { EvidenceFileService } from '../../documents/evidence-file/evidence-file.service.js';
import type { FileView } from '../../documents/evidence-file/filing.js';
import { partsOf } from '../../person/identity/identity.js';
import { PaymentService } from '../../reintegration/payment.service.js';
import { PlanReadingService } from '../../reintegration/plan-reading.service.js';
import { ReturnViewService } from '../../casework/returns/return-view.service.js';
import { TimelineService } from '../../casework/timeline/timeline.service.js';
import { exportArchive } from './export-archive.service.js';
import { exportedPlan, receiptsOf } from './exported-plan.js';
import { LEFT_OUT } from './export-parts.js';
import type { Page, SubjectExport } from './export-parts.js';
import type { FileToCompare } from './subject-export.dto.js';
import { accessesTo, linkedCases, personsOnFile } from './subject-export.queries.js';
import { caseOf, ofCompanion, SubjectRecordsService } from './subject-records.service.js';
import { isAbout, isInHistoryOf, isSince, subjectAmong } from './export-subject.js';
import type { PersonsOnFile, Subject } from './export-subject.js';
import type { ArchivedFile } from './zip-archive.js';

const RIGHT = 'person.export';
/** Selects the cases and the person to export. */
export interface ExportSelection {
  readonly also?: readonly string[];
  /** Person references, needed where a case has several persons. */
  readonly persons?: readonly string[];
}
const ANSWER_WITHIN_MS = 5_000;
const DISTINGUISHING_FIELDS = ['names', 'birthDate', 'birthPlace', 'numbers', 'documents'] as const;

type Export = SubjectExport<FileView>;

/**
 * Exports everything recorded about one person, for that person (GDPR Articles 15 and 20). Cases are linked by similar names, which two
 * people may share. A linked case is therefore included only if the caller has verified that it is the same person.
 */
@Injectable()
export class SubjectExportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly views: ReturnViewService,
    private readonly timeline: TimelineService,
    private readonly documents: EvidenceFileService,
    private readonly records: SubjectRecordsService,
    private readonly plans: PlanReadingService,
    private readonly payments: PaymentService,
    private readonly client: RabbitMqClient,
    private readonly clock: Clock,
  ) {}

  /**
   * Exports the given case and the cases in `also`. Long lists are fetched while they are sent; everything else is loaded before the
   * response starts. Throws `invalid-fields` (422) if a case has several persons and none was named, or `revision-changed` (412) if the
   * persons change meanwhile.
   */
  async export(caller: Caller, caseRef: string, { also = [], persons = [] }: ExportSelection): Promise<Export> {
    const named = [...new Set([caseRef, ...also])];
    const subjects = new Map<string, Subject>();
    for (const each of named) subjects.set(each, await this.subject(caller, each, persons));
    // Rejects a named person who is not on any of the cases, so that they do not get other persons' data.
    if (!persons.every((person) => [...subjects.values()].some(({ personRef }) => personRef === person))) throw notFound();
    const files = [];
    for (const [each, subject] of subjects) {
      files.push(await this.file(caller, each, subject, named));
      await this.transactions.run(caller, async (tx) =>
        requireSamePersons(tx, (await requireVisibleCase(tx, caller, each, RIGHT)).returnId, subject),
      );
    }
    const at = this.clock.now();
    await this.transactions.run(caller, async (tx) => {
      const detail = { purpose: 'legal-claim', files: files.length };
      for (const subject of named) await recordAudit(tx, { action: RIGHT, caller, subject, detail }, at);
    });
    const languages = files[0]?.record.case.facts['languages'];
    return { exportedAt: at.toISOString(), spoken: Array.isArray(languages) ? languages.map(String) : [], files };
  }

  /**
   * Returns the case and the other cases that may concern the same person, with identities to compare. For one person on one case there is
   * nothing to compare, and no identity is read.
   */
  async casesToCompare(caller: Caller, caseRef: string): Promise<FileToCompare[]> {
    const compared = await this.transactions.run(caller, async (tx) => {
      const { returnId } = await requireVisibleCase(tx, caller, caseRef, RIGHT);
      const readEntry = { action: 'return.read', caller, subject: caseRef, detail: { purpose: 'legal-claim' } };
      await recordAudit(tx, readEntry, this.clock.now());
      const others = await linkedCases(tx, returnId);
      const { persons, removed } = await personsOnFile(tx, returnId);
      return others.length === 0 && persons.length + removed.length <= 1 ? [] : [caseRef, ...others];
    });
    const files = [];
    for (const each of compared) {
      const { persons: current, removed } = await this.personsOf(caller, each);
      const { persons } = await this.views.identity(caller, each, 'legal-claim', RIGHT, removed.length > 0);
      const known = (personRef: string, isRemoved: boolean) => {
        const identity = persons.find((person) => person.personRef === personRef)?.identity ?? null;
        return { personRef, identity: identity && partsOf(identity, DISTINGUISHING_FIELDS), isRemoved };
      };
      files.push({
        caseRef: each,
        persons: [...current.map(({ personRef }) => known(personRef, false)), ...removed.map(({ personRef }) => known(personRef, true))],
      });
    }
    return files;
  }

  private personsOf(caller: Caller, caseRef: string): Promise<PersonsOnFile> {
    return this.transactions.run(caller, async (tx) => personsOnFile(tx, (await requireVisibleCase(tx, caller, caseRef, RIGHT)).returnId));
  }

  private async subject(caller: Caller, caseRef: string, named: readonly string[]): Promise<Subject> {
    const subject = subjectAmong(await this.personsOf(caller, caseRef), named);
    if (subject !== undefined) return subject;
    throw invalidField('?persons', 'one-of-several', 'must name one person for each case that concerns several');
  }

  /**
   * Builds the export of one case. A companion gets only data that concerns nobody else. The rest would reveal where the principal lives,
   * what happened to them, and who knows.
   */
  private async file(caller: Caller, caseRef: string, subject: Subject, named: readonly string[]) {
    const whole = await this.views.get(caller, caseRef, RIGHT);
    const {
      yourTurn: _,
      status: _shown,
      haltsForOthers: _barred,
      lateRefusalPossible: _offer,
      marks: _marks,
      stops: _stops,
      liftedStops: _lifted,
      warnings: _warnings,
      ownEvidence: _filed,
      fromReferral: _locks,
      ...view
    } = whole;
    const { persons, placesOfRisk, issuers, disclosures } = await this.views.identity(
      caller,
      caseRef,
      'legal-claim',
      RIGHT,
      subject.until !== undefined,
    );
    const shown = caseOf(subject, view, placesOfRisk);
    const own = new Set(shown.evidence.map(({ evidenceId }) => evidenceId));
    const identity = persons.filter(({ personRef }) => personRef === subject.personRef);
    const ofOthers = subject.isAlone && subject.since === null ? [] : [LEFT_OUT['left-out-others']];
    const history = await this.timeline.all(caller, caseRef, RIGHT);
    const open = await this.transactions.run(caller, async (tx) => {
      const { returnId } = await requireVisibleCase(tx, caller, caseRef, RIGHT);
      const leftOut = (await this.documents.hasRetractedFiles(tx, returnId)) ? [LEFT_OUT['left-out']] : [];
      const records = await this.records.of(tx, { returnId, caseRef }, subject);
      return async () => ({ leftOut: [...leftOut, ...ofOthers], ...(await records()) });
    });
    const { lostTitles, ...decrypted } = await open();
    const takenBack = decrypted.evidenceTakenBack.filter((record) => isAbout(subject, record.persons)).map(({ evidenceId }) => evidenceId);
    const lists = this.lists(caller, caseRef, subject, own, takenBack);
    const seen = {
      ...shown,
      evidence: shown.evidence.map(({ ...each }) => (lostTitles.includes(each.evidenceId) ? { ...each, unreadable: true } : each)),
    };
    if (!subject.isPrincipal)
      return { caseRef, record: { leftOut: ofOthers, case: seen, identity, ...ofCompanion(subject, decrypted, history) }, lists };
    const { words, actsAboutOthers, actsAboutNobodyElse: _own, hasJourneyReasons, leftOut, sections, ...records } = decrypted;
    const plans = await (await this.transactions.run(caller, (tx) => this.plans.forExport(tx, caseRef)))();
    const record = {
      leftOut: [...leftOut, ...(hasJourneyReasons ? [LEFT_OUT['left-out-journeys']] : [])],
      // The export must not reveal that a person with a similar name has a case.
      case: { ...seen, relatedFiles: view.relatedFiles.filter((file) => file.caseRef !== null && named.includes(file.caseRef)) },
      identity,
      placesOfRisk,
      issuers: issuers.filter(({ evidenceId }) => own.has(evidenceId)),
      disclosures,
      ...records,
      ...sections,
      ...(await this.fetchFromPeers(caseRef, subject)),
      ...(plans.length > 0 && { reintegrationPlans: plans.map(exportedPlan) }),
      history: history
        .filter((entry) => isInHistoryOf(subject, entry, actsAboutOthers))
        .map(({ changed: { suspensionCause: _ofAnybody, ...changed }, ...entry }) => ({
          ...entry,
          changed: redactFactNames(changed, (_, of) => of === undefined || of === subject.personRef),
          ...words.get(entry.id),
        })),
    };
    const receipts = plans.flatMap(receiptsOf);
    async function* documents(): AsyncGenerator<readonly FileView[]> {
      yield* lists.documents();
      if (receipts.length > 0) yield receipts;
    }
    return { caseRef, record, lists: { ...lists, documents } };
  }

  /**
   * Builds the lists of documents and accesses. `own` and `takenBack` are the person's valid and retracted evidence records. A document
   * that supports no record concerns the return as a whole.
   */
  private lists(
    caller: Caller,
    caseRef: string,
    subject: Subject,
    own: ReadonlySet<string>,
    takenBack: readonly string[],
  ): Export['files'][number]['lists'] {
    // A companion gets a document only if all its records are theirs, because one scan of a family's documents would reveal the principal's
    // data.
    const areOwn = (ids: readonly string[]): boolean =>
      ids.some((id) => own.has(id)) && (subject.isPrincipal || ids.every((id) => own.has(id) || takenBack.includes(id)));
    const isOwn = ({ evidenceIds, filedAt }: FileView): boolean =>
      isSince(subject, filedAt) && (evidenceIds.length === 0 ? isAbout(subject, null) : areOwn(evidenceIds));
    const documents = async (tx: Tx, returnId: string, after: string | null): Promise<Page<FileView>> => {
      await requireSamePersons(tx, returnId, subject);
      const { items, next } = await this.documents.page(tx, returnId, { takenBack: false, named: true, after });
      return { items: items.filter(isOwn), next };
    };
    const accesses = async (tx: Tx, before: string | null): Promise<Page<object>> => {
      const { items, next } = await accessesTo(tx, caseRef, before);
      return { items: items.filter(({ at }) => isSince(subject, at)), next };
    };
    return {
      documents: () => this.pages(caller, caseRef, documents),
      accesses: () => this.pages(caller, caseRef, (tx, _, before) => accesses(tx, before)),
    };
  }

  /** Reads each page in its own transaction, so that a slow reader blocks nobody. */
  private async *pages<T>(
    caller: Caller,
    caseRef: string,
    read: (tx: Tx, returnId: string, last: string | null) => Promise<Page<T>>,
  ): AsyncGenerator<readonly T[]> {
    let last: string | null = null;
    do {
      const page: Page<T> = await this.transactions.run(caller, async (tx) =>
        read(tx, (await requireVisibleCase(tx, caller, caseRef, RIGHT)).returnId, last),
      );
      yield page.items;
      last = page.next;
    } while (last !== null);
  }

  /**
   * Fetches everything that other services hold, page by page: reviews with their traces, support requests, and findings after the return.
   */
  private async fetchFromPeers(caseRef: string, subject: Subject) {
    const reviews: ReviewsAnswer['reviews'] = [];
    const { support, findings: afterReturn }: FindingsAnswer = { support: [], findings: [] };
    const reviewed = (skip: number) => this.askPeer('country-risk', messageOf(ReviewsQuestion, { caseRef, skip }), ReviewsAnswer);
    for await (const page of answersOf(reviewed, (answer) => [answer.reviews])) reviews.push(...page.reviews);
    const found = (skip: number) => this.askPeer('reintegration-partner', messageOf(FindingsQuestion, { caseRef, skip }), FindingsAnswer);
    for await (const page of answersOf(found, (answer) => [answer.support, answer.findings])) {
      support.unshift(...page.support);
      afterReturn.unshift(...page.findings);
    }
    const since = (entries: readonly Record<string, unknown>[]) => entries.filter(({ at, asOf }) => isSince(subject, at ?? asOf));
    return { reviews: since(reviews), support: since(support), afterReturn: since(afterReturn) };
  }

  /** Asks another service for its records. Throws `service-unavailable` (503) on failure, because the export would be incomplete. */
  private async askPeer<A extends object>(service: string, question: object, answer: new () => A): Promise<A> {
    try {
      return await this.client.ask(question, answer, { timeoutMs: ANSWER_WITHIN_MS });
    } catch {
      throw unavailable(service);
    }
  }

  async archive(caller: Caller, caseRef: string, asked: ExportSelection, language?: PersonLanguage): Promise<AsyncIterable<ArchivedFile>> {
    const all = await this.export(caller, caseRef, asked);
    const open = (of: string, fileId: string) =>
      this.documents.read(caller, of, fileId, 'legal-claim', RIGHT).catch((error: unknown) => {
        if (error instanceof Problem && error.slug === 'not-found') return this.payments.receipt(caller, of, fileId, ['export']);
        throw error;
      });
    return exportArchive(all, open, language);
  }
}

const unavailable = (service: string): Problem =>
  new Problem('service-unavailable', 503, 'The person’s data from other services is temporarily unavailable. Try again.', {
    service,
  });

/** Requests further pages while any list in the reply is full. */
async function* answersOf<A>(ask: (skip: number) => Promise<A>, listsOf: (answer: A) => readonly (readonly object[])[]): AsyncGenerator<A> {
  for (let skip = 0, isMore = true; isMore; skip += MAX_EXPORT_ENTRIES) {
    const answer = await ask(skip);
    yield answer;
    isMore = listsOf(answer).some(({ length }) => length === MAX_EXPORT_ENTRIES);
  }
}

/**
 * Throws if the case's persons have changed. An export spans many transactions, whose results belong to the subject only while the persons
 * are unchanged.
 */
async function requireSamePersons(tx: Tx, returnId: string, subject: Subject): Promise<void> {
  if (!isDeepStrictEqual(subjectAmong(await personsOnFile(tx, returnId), [subject.personRef ?? '']), subject))
    throw new Problem('revision-changed', 412, 'The persons on the case changed during the export. Try again.');
}
