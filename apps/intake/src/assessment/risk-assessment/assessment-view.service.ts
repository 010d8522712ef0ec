import { Injectable } from '@nestjs/common';
import type { Role } from '@safeguard/contracts';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { codedCases } from '../../registration/revision/case-file.service.js';
import type { TaskFile } from '../../casework/tasks/task-file.js';
import { taskFilesOf } from '../../casework/tasks/task-files.service.js';
import { mayBeForced } from '../../person/facts/reported-risks.js';
import { formOf, riskQuestions } from './assessment-form.js';
import { AssessmentStore } from './assessment-store.service.js';
import type { AssessmentDraftView, AssessmentPartView, AssessmentView, SignedAssessmentView } from './assessment.dto.js';
import { draftRows, versionRows } from './assessment.queries.js';
import { attentionOf } from './attention.js';
import type { LastWritten } from './attention.js';
import { missingAnswers, partsToSign } from './missing-answers.js';
import type { Missing } from './missing-answers.js';
import { digestOfParts, isStarted } from './part-content.js';
import { lacksProtectionSource } from './protection-finding.js';

const RIGHT = 'return.read-assessment';

/** The part of the view that depends on whether the caller works on the draft or reads the signed version. */
interface Progress {
  readonly draft: AssessmentDraftView | null;
  readonly missing: readonly Missing[];
  readonly written: ReadonlyMap<string, LastWritten>;
}

const citesOutdated = ({ sources }: AssessmentPartView): boolean => sources.some(({ status }) => status !== 'current');

/** A signature creates the revision after the one that the assessor read. */
const revisionOf = (signed: SignedAssessmentView | null): number => (signed === null ? 0 : signed.revision + 1);

function progressOfSigned(file: TaskFile, signed: SignedAssessmentView | null): Progress {
  const revision = revisionOf(signed);
  const written = new Map(signed?.parts.map((part) => [part.partId, { revision, citesOutdated: citesOutdated(part) }]));
  const lacking = formOf(file).filter(({ partId, required }) => required && !written.has(partId));
  return { draft: null, written, missing: lacking.map(({ partId }) => ({ partId, field: null, rule: 'required' })) };
}

/** Shows the assessment to each reader as far as they may read it. */
@Injectable()
export class AssessmentViewService {
  constructor(
    private readonly transactions: Transactions,
    private readonly store: AssessmentStore,
    private readonly clock: Clock,
  ) {}

  /** Throws 404 `not-found` or 409 `not-submitted`. */
  async read(caller: Caller, caseRef: string): Promise<AssessmentView> {
    const { file, roles, versions, dangers, decryptSigned, decryptDraft } = await this.transactions.run(caller, async (tx) => {
      const { returnId, roles: onCase } = await this.requireReader(tx, caller, caseRef);
      const cases = await codedCases(tx, [returnId]);
      const taskFile = (await taskFilesOf(tx, cases, this.clock.now())).get(returnId);
      if (taskFile === undefined) throw new Problem('not-submitted', 409, 'This case is a draft. Submit it first.');
      const rows = await versionRows(tx, returnId);
      const current = rows.find(({ retracted }) => !retracted);
      return {
        file: taskFile,
        roles: onCase,
        versions: rows,
        dangers: current && cases.get(returnId)?.newDangers,
        decryptSigned: current && (await this.store.loadVersion(tx, returnId, current, onCase.includes('monitor'))),
        decryptDraft: onCase.includes('assessor') ? await this.loadDraft(tx, returnId, taskFile) : undefined,
      };
    });
    const isMonitor = roles.includes('monitor');
    const isListed = ({ partId }: { readonly partId: string | null }): boolean => !isMonitor || partId !== 'disclosures';
    const signed = (await decryptSigned?.()) ?? null;
    const { draft, missing, written } = (await decryptDraft?.(signed)) ?? progressOfSigned(file, signed);
    const isOutline = isMonitor && signed?.parts.some(({ status }) => status === 'readable') !== true;
    const readerAccess = isOutline ? 'outline' : 'read';
    return {
      revision: file.revision,
      forced: mayBeForced(file.facts),
      destination: (file.facts.destinationCountry as string | undefined) ?? null,
      access: draft === null ? readerAccess : 'write',
      questions: isMonitor ? [] : riskQuestions(file),
      form: formOf(file)
        .filter(isListed)
        .map((part) => ({ ...part, attention: dangers === undefined ? [] : attentionOf(part, written.get(part.partId), dangers) })),
      missing: missing.filter(isListed),
      draft,
      signed,
      versions: versions.map((row) => this.store.summary(row, isMonitor)),
    };
  }

  /** Throws 404 `not-found`. */
  async readVersion(caller: Caller, caseRef: string, version: number): Promise<SignedAssessmentView> {
    const decrypt = await this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await this.requireReader(tx, caller, caseRef);
      const row = (await versionRows(tx, returnId)).find((each) => each.version === version);
      if (row === undefined || (row.retracted && !isShown('assessment.retracted', roles)))
        throw new Problem('not-found', 404, 'This assessment has no such version, or the version was retracted.');
      return this.store.loadVersion(tx, returnId, row, roles.includes('monitor'));
    });
    return decrypt();
  }

  private async requireReader(tx: Tx, caller: Caller, caseRef: string): Promise<{ returnId: string; roles: readonly Role[] }> {
    const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, RIGHT);
    await recordAudit(tx, { action: RIGHT, caller, subject: caseRef, detail: { purpose: purposeOf(roles) } }, this.clock.now());
    return { returnId, roles };
  }

  private async loadDraft(tx: Tx, returnId: string, file: TaskFile): Promise<(signed: SignedAssessmentView | null) => Promise<Progress>> {
    const rows = await draftRows(tx, returnId);
    const context = await this.store.sourceContext(tx, returnId);
    return async (signed) => {
      const contents = await this.store.decrypt(returnId, rows);
      const views = rows.map((row) => ({ row, part: this.store.draftPart(row, contents.get(row.partId), context) }));
      const toSign = partsToSign(file, contents).map(({ partId }) => rows.find((row) => row.partId === partId) ?? { digest: '' });
      const started = views.filter(({ row }) => [contents.get(row.partId) ?? []].flat().some(isStarted));
      // A signature confirms every part, including those that were last saved earlier.
      const lastWritten = ({ row, part }: (typeof views)[number]): LastWritten => ({
        revision: Math.max(row.revision, revisionOf(signed)),
        citesOutdated: citesOutdated(part),
      });
      return {
        draft: {
          digest: digestOfParts(rows),
          changed: digestOfParts(toSign) !== signed?.digest,
          lacksProtectionSource: lacksProtectionSource(file.facts, contents, context),
          parts: views.map(({ part }) => part),
        },
        missing: missingAnswers(file, contents),
        written: new Map(started.map((view) => [view.row.partId, lastWritten(view)])),
      };
    };
  }
}
