import type { DemoUserName } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import { baselineCase, dayFrom, waitForState, registerCase } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import { oncePerSystem } from './once-per-system.js';

/** The ids that identify the parts of a case in paths. */
export interface CompleteCase {
  readonly caseRef: string;
  readonly evidenceId: string;
  readonly fileId: string;
  readonly callId: string;
  readonly requestId: string;
}

const REASONS = 'Long enough to be a reason that somebody wrote down.';
const PDF_CONTENT = `%PDF-1.7\n${' '.repeat(1_000)}%%EOF\n`;

async function createCompleteCase(system: TestSystem): Promise<CompleteCase> {
  const checked = ({ status, body }: Awaited<ReturnType<TestSystem['send']>>, what: string): Record<string, string> => {
    if (status >= 300) throw new Error(`${what}: ${JSON.stringify(body)}`);
    return body as Record<string, string>;
  };
  const base = baselineCase(system, { facts: { debtOutstanding: 'yes' } }) as { evidence: { kind: string }[] };
  const earlier = base.evidence.filter(({ kind }) => kind === 'EV-13').map((each) => ({ ...each, validFrom: dayFrom(system, -10) }));
  const caseRef = await registerCase(system, { ...base, evidence: [...base.evidence, ...earlier] });
  await waitForState(system, caseRef, 'blocked');
  const act = async (user: DemoUserName, what: string, body: object): Promise<Record<string, string>> =>
    checked(await system.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, 1), what);
  const [counselling, [person]] = await Promise.all([
    system.rows<{ id: string }>('intake', `SELECT evidence_id AS id FROM evidence JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'EV-13'`, [caseRef]), // prettier-ignore
    system.rows<{ id: string }>('intake', 'SELECT person_ref AS id FROM person JOIN planned_return USING (return_id) WHERE case_ref = $1', [caseRef]), // prettier-ignore
  ]);
  const ids = counselling.map(({ id }) => id);
  const [personRef, evidenceId = ''] = [person?.id, ...ids];
  const consultation = { requestDocument: 'letter 12', representativeHeard: 'By phone on Monday.', counselling: ids };
  await act('sara.senior', 'lift', { safeguard: 'SG-04', reasons: REASONS, ...consultation });
  await act('olga.officer', 'rechecks', { kind: 'fitness', outcome: 'holds' });
  await act('olga.officer', 'consents', { personRef, code: 'CN-07', given: true, ...SIGNED });
  const named = { 'content-type': 'application/pdf', 'content-disposition': 'attachment; filename="paper.pdf"' };
  const { fileId = '' } = checked(await system.raw('olga.officer', 'post', `/api/returns/${caseRef}/files`, PDF_CONTENT, named), 'files');
  const asked = { kinds: ['EV-17'], issuerRole: 'physician', language: 'en', dueOn: dayFrom(system, 5), email: 'ada@practice.example' };
  const persons = [{ personRef, label: 'patient 4711' }];
  const { requestId = '' } = await act('olga.officer', 'evidence-requests', { ...asked, persons });
  const { callId = '' } = await act('mona.monitor', 'document-calls', { evidenceId, reasons: REASONS });
  const copy = `/api/returns/${caseRef}/document-calls/${callId}/copy?redacted=true`;
  checked(await system.raw('olga.officer', 'post', copy, PDF_CONTENT, named), 'copy');
  await act('mona.monitor', 'emergency-access', { reasons: REASONS });
  await act('mona.monitor', 'stop', { reasons: REASONS });
  await act('olga.officer', 'decision', { outcome: 'refuse', reasons: REASONS });
  await act('olga.officer', 'notified', { told: ['person'], language: 'en', understood: true, copyHandedOver: true });
  return { caseRef, evidenceId, fileId, callId, requestId };
}

/** Returns a case with every kind of record that users create before a departure. */
export const completeCaseIn = oncePerSystem(createCompleteCase);
