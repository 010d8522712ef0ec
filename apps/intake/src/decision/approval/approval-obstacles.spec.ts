import {
  after,
  APPROVAL,
  approvedCase,
  DAY,
  DEPARTURE,
  FIRST,
  HOUR,
  NOW,
  OBJECTION,
  readyCase,
  REVIEW,
  reviewed,
  safeguards,
} from '../../../test/snapshots.js';
import { clearance } from '../../case/clearance/clearance.js';
import type { CaseSnapshot, Decision } from '../../case/state/case-snapshot.js';
import { compactSafeguards } from '../../case/projections/risk-review/reviewed-safeguards.js';
import { approvalObstacles } from './approval-obstacles.js';
import type { SigningContext } from './approval-obstacles.js';
import { openAdvisories } from '../../case/approval-rules/decision-answers.js';
import { needsSecondSignature, pendingFirstSignature } from '../../case/approval-rules/signature-obstacles.js';

const OLGA: SigningContext = {
  userId: 'olga.officer',
  roles: ['officer'],
  step: 'first',
  assessors: [],
  resolvers: [],
  freers: [],
  noteAuthors: [],
  hasConflictingRole: false,
  consent: [],
};
const SARA: SigningContext = {
  userId: 'sara.senior',
  roles: ['senior-officer'],
  step: 'second',
  assessors: [],
  resolvers: [],
  freers: [],
  noteAuthors: [],
  hasConflictingRole: false,
  consent: [],
};
const obstacles = (snapshot: CaseSnapshot, signing = OLGA): string[] =>
  approvalObstacles(snapshot, clearance(snapshot, NOW), signing, NOW).flatMap(({ guard, about }) => [guard, ...about]);

test('a ready case (V-0) needs only one officer’s signature', () => {
  expect(obstacles(readyCase())).toEqual([]);
  expect(needsSecondSignature(readyCase())).toBe(false);
});

test.each<[string, string, Partial<CaseSnapshot>]>([
  ['case', 'closed', { closedAt: NOW }],
  ['case', 'withdrawn', { withdrawnAt: NOW }],
  ['case', 'departed', { departure: DEPARTURE }],
  ['case', 'refused', { decisions: [{ ...FIRST, outcome: 'refuse' }] }],
  ['case', 'draft', { submittedAt: null }],
  ['G-02', 'G-02', { review: null }],
  ['G-03', 'SG-01', { review: reviewed({ safeguards: safeguards({ open: ['SG-01'] }) }) }],
  ['G-04', 'SG-22', { review: reviewed({ safeguards: safeguards({ open: ['SG-22'] }) }) }],
  ['G-05', 'SG-15', { review: reviewed({ safeguards: safeguards({ open: [{ code: 'SG-15', effect: 'senior-review' }] }) }) }],
  ['G-06', 'SV-05', { confirmations: [] }],
  ['G-07', 'G-07', { objections: [OBJECTION] }],
  ['G-08', 'stop', { halts: ['stop'] }],
])('%s (%s) blocks the approval', (guard, about, differences) => {
  expect(obstacles(readyCase(differences))).toEqual(expect.arrayContaining([guard, about]));
});

describe('G-01', () => {
  const high = readyCase({ review: reviewed({ overallLevel: 'high' }), decisions: [{ ...FIRST, decidedAt: after(-HOUR) }] });

  test('at level high, a different senior officer must sign second, within T-06, for the same review outcome', () => {
    expect(obstacles(high, SARA)).toEqual([]);
    expect(obstacles(high, { ...SARA, roles: ['officer'] })).toEqual(['G-01', 'role-not-entitled']);
    expect(obstacles(high, { ...SARA, userId: FIRST.decidedBy })).toEqual(['G-01', 'same-person']);
    const late = readyCase({ review: reviewed({ overallLevel: 'high' }), decisions: [{ ...FIRST, decidedAt: after(-7 * DAY) }] });
    expect(obstacles(late, SARA)).toEqual(['G-01', 'T-06']);
    expect(obstacles({ ...high, review: reviewed({ overallLevel: 'high', outcomeDigest: 'e'.repeat(64) }) }, SARA)).toEqual([
      'G-01',
      'outcome-changed',
    ]);
    expect(obstacles(readyCase({ review: reviewed({ overallLevel: 'high' }) }), SARA)).toEqual(['G-01', 'first-missing']);
  });

  test('at level critical, the first signature must also come from a senior officer', () => {
    const critical = readyCase({ review: reviewed({ overallLevel: 'critical' }) });
    expect(obstacles(critical)).toEqual(['G-01', 'role-not-entitled']);
    expect(obstacles(critical, { ...OLGA, roles: ['senior-officer'] })).toEqual([]);
    expect(needsSecondSignature(critical)).toBe(true);
  });

  test('a child or a waiver needs two signatures at every level', () => {
    expect(needsSecondSignature(readyCase({ review: reviewed({ child: true }) }))).toBe(true);
    expect(needsSecondSignature(readyCase({ lifts: [{ safeguard: 'SG-04', revision: 1, signedBy: 's', overtaken: false }] }))).toBe(true);
    expect(
      needsSecondSignature(readyCase({ revision: 2, lifts: [{ safeguard: 'SG-04', revision: 1, signedBy: 's', overtaken: false }] })),
    ).toBe(false);
  });

  test('the risk assessor cannot decide, and the author of the senior note cannot sign first', () => {
    expect(obstacles(readyCase(), { ...OLGA, assessors: [OLGA.userId] })).toEqual(['G-01', 'assessor-decides']);
    expect(obstacles(readyCase(), { ...OLGA, noteAuthors: [OLGA.userId] })).toEqual(['G-01', 'note-author-decides']);
  });

  test('a first signature lapses', () => {
    const lapsed = readyCase({ review: reviewed({ overallLevel: 'high' }), decisions: [{ ...FIRST, decidedAt: after(-7 * DAY) }] });
    expect(pendingFirstSignature(lapsed)?.lapsesAt).toEqual(new Date('2026-02-26T09:00:00Z'));
  });
});

test('a residual safeguard that is reported without its condition counts as open', () => {
  const { open, residual } = compactSafeguards([{ code: 'SG-22', effect: 'blocks', status: 'residual' }]);
  expect([open, residual]).toEqual([[{ code: 'SG-22', effect: 'blocks', standing: 'adverse' }], []]);
});

test('an open advisory safeguard must be addressed but blocks nothing', () => {
  const snapshot = readyCase({ review: reviewed({ safeguards: safeguards({ open: [{ code: 'SG-33', effect: 'advisory' }] }) }) });
  expect(obstacles(snapshot)).toEqual([]);
  expect(openAdvisories(clearance(snapshot, NOW))).toEqual(['SG-33']);
});

describe('reconfirmation', () => {
  const suspended = { ...APPROVAL, suspension: { causes: ['G-06'], at: after(-HOUR) } };
  const reconfirm = (differences: Partial<CaseSnapshot>, roles = ['officer'], assessors: string[] = []): string[] => {
    const snapshot = approvedCase({ approval: suspended, ...differences });
    const signing = { ...OLGA, userId: 'omar.officer', step: 'reconfirmation', roles, assessors } as const;
    const obstacles = approvalObstacles(snapshot, clearance(snapshot, NOW), signing, NOW);
    return [...new Set(obstacles.flatMap(({ guard, about }) => (guard === 'case' ? about : [guard, ...about])))].sort();
  };

  test('is rejected if the approval has only one signature after a waiver, even after later additive revisions', () => {
    const lifts = [{ safeguard: 'SG-04', revision: 2, signedBy: 's', overtaken: false }];
    expect(reconfirm({ revision: 3, lifts })).toContain('second-missing');
  });

  test('is allowed for any entitled officer once all conditions are met again', () => {
    expect(reconfirm({})).toEqual([]);
    expect(reconfirm({ confirmations: [] })).toEqual(expect.arrayContaining(['G-06']));
  });

  test('is rejected for the risk assessor', () => {
    expect(reconfirm({}, ['officer'], ['omar.officer'])).toEqual(['G-01', 'assessor-decides']);
  });

  test.each<[string, Partial<Decision>]>([
    ['same-person', { decidedBy: FIRST.decidedBy }],
    ['not-entitled', { decidedRole: 'officer' }],
    ['T-06', { decidedAt: after(7 * DAY, FIRST.decidedAt) }],
  ])('is rejected if the second signature does not count: %s', (why, differences) => {
    const second: Decision = { ...FIRST, step: 'second', decidedBy: 'sara.senior', decidedRole: 'senior-officer', ...differences };
    expect(reconfirm({ review: reviewed({ overallLevel: 'high' }), decisions: [FIRST, second] }, ['senior-officer'])).toEqual([
      'G-01',
      why,
    ]);
  });

  test('is rejected if the return was never approved', () => {
    expect(reconfirm({ approval: null })).toEqual(['never-approved']);
  });

  test('a new decision is needed if facts or services have changed', () => {
    expect(reconfirm({ revision: 2, additiveSince: 2 })).toEqual(['revised-since-decision']);
    expect(reconfirm({ revision: 2, additiveSince: 1 })).toEqual([]);
    expect(reconfirm({ approval: { ...suspended, requiredServices: ['SV-01'] } })).toEqual(['services-changed']);
  });

  test('a new decision is needed if the earlier decision does not address the current review', () => {
    const elevated = reviewed({ overallLevel: 'elevated', factors: ['RF-02?'] });
    expect(reconfirm({ review: elevated })).toEqual(['unanswered']);
    expect(reconfirm({ review: elevated, decisions: [{ ...FIRST, answered: ['RF-02'] }] })).toEqual([]);
    expect(reconfirm({ review: reviewed({ safeguards: safeguards({ open: ['SG-33'], effect: 'advisory' }) }) })).toEqual(['unanswered']);
  });

  test('a new decision is needed after a later refusal, even if an additive revision has reopened the case', () => {
    const refused = { ...FIRST, attempt: 2, outcome: 'refuse', decidedBy: 'sara.senior', decidedAt: after(1, FIRST.decidedAt) } as const;
    expect(reconfirm({ revision: 2, additiveSince: 1, decisions: [FIRST, refused], lastRefusedAt: refused.decidedAt })).toContain(
      'refused-since-decision',
    );
    const before = { ...refused, decidedAt: after(-1, FIRST.decidedAt) };
    const second = { ...FIRST, step: 'second', decidedBy: 'sara.senior', decidedRole: 'senior-officer' } as const;
    const overruled = { revision: 2, additiveSince: 1, decisions: [before, FIRST, second], lastRefusedAt: before.decidedAt };
    expect([reconfirm(overruled), reconfirm(overruled, ['senior-officer'])]).toEqual([['G-01', 'role-not-entitled'], []]);
  });

  test('needs a senior officer and both original signatures at a risk level that requires two signatures', () => {
    const review = { ...REVIEW, overallLevel: 'high' as const };
    expect(reconfirm({ review })).toEqual(['G-01', 'role-not-entitled', 'second-missing']);
    expect(
      reconfirm({ review, decisions: [FIRST, { ...FIRST, step: 'second', decidedBy: 'sara.senior', decidedRole: 'senior-officer' }] }, [
        'senior-officer',
      ]),
    ).toEqual([]);
  });
});

test('refuses a signer who held a conflicting role through a linked account or a deputy', () => {
  expect(obstacles(readyCase(), { ...OLGA, hasConflictingRole: true })).toEqual(['G-01', 'other-side']);
});

test('refuses a signature during the cooling-off period (T-09)', () => {
  expect(obstacles(readyCase(), { ...OLGA, consent: [{ guard: 'case', about: ['T-09'] }] })).toEqual(['case', 'T-09']);
});
