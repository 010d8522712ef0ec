import { ActingIntake } from '../../apps/intake/test/acting-intake.js';
import { IN_STATE } from './case-states.js';
import { OPERATIONS, resolved, sampleOf } from './operations.js';

/** Matches the writes that approve, submit or accept something. */
const SIGNS =
  /(approval|submission|confirmations?|reaffirmation|call-back|application|decisions?|releases?|signature|second|answer|review|stop\/end|arrival-hour|(plan|missions\/\{\w+\})\/(claims|report))$/;
const SIGNING = OPERATIONS.filter(({ method, path }) => method !== 'get' && SIGNS.test(path) && !/(preview|-review)$/.test(path));

/** The routes without `If-Match`, each with the field that states what the user read. */
const READ_IN = {
  '/api/returns/{caseRef}/submission': 'draftVersion',
  '/api/returns/reconfirmations': 'returns',
  '/api/returns/imports/changes/decisions': 'cases',
  '/api/indicator-imports/{importId}/application': 'loweredSeen',
  '/api/readiness/edition-confirmations': 'edition',
  '/api/support-requests/{id}/arrival-hour': 'arrivesAt',
  '/api/support-requests/{id}/arrival-hour/call-back': 'arrivesAt',
  '/api/support-requests/{id}/confirmations/{confirmationId}/call-back': 'seen',
  '/api/support-requests/{id}/confirmations/{confirmationId}/reaffirmation': 'seen',
  '/api/support-requests/{id}/reaffirmation': 'seen',
  '/api/returns/{caseRef}/plan/report-approval': 'recordId',
  '/api/invitations/releases': 'people',
};

/** The ids of records that never change: a change makes a new record, so the id in the path is the version. */
const UNCHANGING =
  /\{(noteId|overrideId|eventId|erasureId|publisherId|importId|jobId|invitationId|inboxId|matchId|claimId|warningId)\}|support-requests\/\{id\}\/confirmation$/;

const fieldsOf = ({ parameters, body }) => [...parameters.map(({ name }) => name), ...Object.keys(resolved(body ?? {}).properties ?? {})];

test('every action that approves, submits or accepts takes the version that the user read', () => {
  const blind = SIGNING.filter((each) => !fieldsOf(each).includes(READ_IN[each.path] ?? 'If-Match') && !UNCHANGING.test(each.path));
  expect(blind.map(({ name }) => name)).toEqual([]);
  expect(Object.keys(READ_IN).filter((path) => !SIGNING.some((each) => each.path === path))).toEqual([]);
});

test('every such action on a case refuses another version than the current one', async () => {
  const intake = await ActingIntake.start();
  try {
    const { caseRef } = await IN_STATE['ready-for-decision'](intake);
    const onCases = SIGNING.filter(({ parameters }) => parameters.some(({ name, required }) => name === 'If-Match' && required));
    const accepted = [];
    for (const { name, path, body } of onCases) {
      const content = {
        ...sampleOf(body, { draftDigest: '0'.repeat(64) }),
        ...(path.endsWith('/stop/end') && { reasons: 'The threat was assessed, and no longer exists.' }),
      };
      const user = path.includes('/assessment/') ? 'aron.assessor' : 'sara.senior';
      const { status, text } = await intake.post(user, path.replace('{caseRef}', caseRef), content, { revision: 2 });
      if (status !== 412) accepted.push(`${name} ${text}`);
    }
    expect(accepted).toEqual([]);
    expect(onCases.length).toBeGreaterThan(5);
  } finally {
    await intake.stop();
  }
});
