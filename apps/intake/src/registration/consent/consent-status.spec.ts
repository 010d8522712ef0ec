import { SIGNED, until } from '@safeguard/testing';
import { APPROVE } from '../../../test/acting-intake.js';
import { dayFromNow } from '../../../test/case-file.js';
import {
  intake,
  read,
  recordConsent,
  registered,
  revise,
  setUpHandovers,
  somebody,
  TO_DELETE,
  withdrawalAlertsOf,
} from '../../../test/handover-setup.js';
import { LinkedTracingWorker } from '../service-choice/linked-tracing.worker.js';

setUpHandovers();

const REFUSED = '/problems/word-of-the-person';
const justNow = () => ({ happenedAt: intake.clock.now().toISOString() });
const viewOf = async ({ caseRef }, user = 'olga.officer') => (await intake.get(user, `/api/returns/${caseRef}`)).body;
const listed = async (file, code) => (await viewOf(file)).consents.find((each) => each.code === code && each.personRef === file.principal);
const patch = async (file, body, user = 'olga.officer') =>
  intake.send('patch', user, `/api/returns/${file.caseRef}`, body, { revision: (await viewOf(file)).revision });

async function consentBy(user, { caseRef, principal }, code, more = {}) {
  const consent = { personRef: principal, code, given: true, ...SIGNED, ...justNow(), ...more };
  const { status, body } = await intake.post(user, `/api/returns/${caseRef}/consents`, consent);
  return body.errors?.[0].rule ?? body.type ?? status;
}

async function inTheSouth(identity) {
  const { caseRef, persons } = (await intake.post('oskar.officer', '/api/returns', { persons: [{ role: 'principal', identity }] })).body;
  return { caseRef, principal: persons[0].personRef };
}

test('a new case inherits the refusals from before a corrected birth date', async () => {
  const file = await registered({ shareWithOriginAuthorities: 'no', consentStatus: 'unknown' }, [], false);
  for (const code of ['CN-01', 'CN-02', 'CN-04']) await recordConsent(file, code, false);
  const identity = { names: [{ full: 'Corrected Madeup' }], birthDate: '1961-07-07' };
  expect((await revise(file, { role: 'principal', identity })).body.persons[0].personRef).not.toBe(file.principal);
  const later = await inTheSouth(identity);
  for (const code of ['CN-02', 'CN-03', 'CN-04']) expect([code, await consentBy('oskar.officer', later, code)]).toEqual([code, REFUSED]);
  const sql = 'SELECT FROM planned_return, linked_consent_refusals(return_id) WHERE case_ref = $1';
  expect((await intake.outside.query(sql, [later.caseRef])).rowCount).toBe(1);
  expect(await consentBy('salma.senior', later, 'CN-02')).toBe(201);
  expect((await viewOf(later, 'oskar.officer')).consents).toEqual([expect.objectContaining({ code: 'CN-02', given: true })]);
});

test('the list shows no consent as given if a linked case has a refusal, and hides when the refusal was made', async () => {
  const identity = somebody();
  const file = await registered({ shareWithOriginAuthorities: 'yes' }, [], false, identity);
  const [codes, signed] = [['CN-01', 'CN-02', 'CN-03', 'CN-04'], justNow()];
  for (const code of codes) expect(await consentBy('olga.officer', file, code, signed)).toBe(201);
  const other = await inTheSouth(identity);
  for (const code of codes)
    await intake.post('oskar.officer', `/api/returns/${other.caseRef}/consents`, { personRef: other.principal, code, given: false });
  const { consents } = await viewOf(file);
  expect(consents).toMatchObject(codes.map((code) => ({ code, given: false, note: 'refused-on-linked-case' })));
  expect(consents.map(({ at }) => Date.parse(at))).toEqual(codes.map(() => Date.parse(signed.happenedAt)));
});

describe.each([
  ['CN-01', 'consentStatus', 'refused', 'given'],
  ['CN-02', 'shareWithPartner', 'no', 'yes'],
  ['CN-03', 'shareWithOriginAuthorities', 'no', 'yes'],
  ['CN-05', 'monitoringChoice', 'declined', 'accepted'],
])('a refusal of %s as a fact', (code, fact, no, yes) => {
  test.each(['at registration', 'later'])('entered %s is protected like a consent entry', async (when) => {
    const file = await registered({ [fact]: when === 'later' ? yes : no }, [], false);
    if (when === 'later') expect((await patch(file, { facts: { [fact]: no } })).status).toBe(200);
    expect(await listed(file, code)).toMatchObject({ given: false });
    // A later refusal of the return also files an adverse record, which the edit would contradict.
    const problem = code === 'CN-01' && when === 'later' ? '/problems/invalid-fields' : REFUSED;
    expect((await patch(file, { facts: { [fact]: yes } }, 'sara.senior')).body.type).toBe(problem);
    expect([await consentBy('omar.officer', file, code), await consentBy('sara.senior', file, code)]).toEqual([REFUSED, 201]);
    expect(await listed(file, code)).toMatchObject({ given: true });
    expect(await intake.alert('AL-35', file)).toMatchObject({ reasons: [code] });
  });
});

test('a refusal of family tracing ends tracing on the person’s other case, where only a senior officer can restart it', async () => {
  const identity = somebody();
  const file = await registered({}, [], false, identity);
  const choose = async (user, of, choice) => {
    const { revision } = await viewOf(of, user);
    return (
      await intake.post(user, `/api/returns/${of.caseRef}/service-choices`, { service: 'SV-15', choice, document: 'Form 7' }, { revision })
    ).body;
  };
  const isTraced = async () => {
    await intake.app.get(LinkedTracingWorker).runDue();
    return (await viewOf(file)).addedServices.includes('SV-15');
  };
  await choose('olga.officer', file, 'accepted');
  const other = await inTheSouth(identity);
  expect(await isTraced()).toBe(true);
  await choose('oskar.officer', other, 'declined-after-counselling');
  expect(await isTraced()).toBe(false);
  expect((await choose('olga.officer', file, 'accepted')).type).toBe(REFUSED);
  await choose('sara.senior', file, 'accepted');
  expect(await isTraced()).toBe(true);
});

test('no consent of a removed guardian counts, and the partner is told once to delete what it read', async () => {
  const file = await registered({ ageInDoubt: 'yes', childSituation: 'unknown' }, [], false);
  const codes = ['CN-02', 'CN-04', 'CN-05', 'CN-06', 'CN-07'];
  for (const code of codes) await consentBy('olga.officer', file, code, { whose: 'guardian' });
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  expect((await read('carla.coordinator', file)).status).toBe(200);
  for (const issuerRole of ['court', 'child-protection-authority']) {
    const evidence = [{ kind: 'EV-19', outcome: 'adverse', basis: 'shown', issuerRole, validFrom: dayFromNow(0) }];
    await patch(file, { evidence });
  }
  for (const code of codes) expect(await listed(file, code)).toMatchObject({ code, note: 'needs-guardian' });
  expect((await read('carla.coordinator', file)).status).toBe(409);
  await intake.drain();
  const notices = withdrawalAlertsOf(file).toSorted((a, b) => String(a.reasons).localeCompare(String(b.reasons)));
  expect(notices).toMatchObject(['CN-02', 'CN-04'].map((code) => ({ ...TO_DELETE, reasons: [code] })));
});

test('the partner is told to delete what it read when the person proves to be a child', async () => {
  const file = await registered({}, [], true, { names: [{ full: 'Younger Fictional' }], birthDate: '2003-09-09' });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).status).toBe(200);
  await patch(file, { facts: { ageInDoubt: 'yes' } }, 'sara.senior');
  expect(await until(() => withdrawalAlertsOf(file)[0])).toMatchObject({ ...TO_DELETE, reasons: ['CN-02'] });
});

test('an accompanying child’s consent must come from a guardian', async () => {
  const identity = { names: [{ full: 'Small Madeup' }], birthDate: dayFromNow(-2000) };
  const file = await registered({ dependentChildren: undefined }, [{ role: 'accompanying', relation: 'child', identity }]);
  const child = { ...file, principal: (await viewOf(file)).persons[1].personRef };
  expect(await consentBy('olga.officer', child, 'CN-06')).toBe('guardian-required');
  expect(await consentBy('olga.officer', child, 'CN-06', { whose: 'guardian' })).toBe(201);
});

test('a dated refusal that is sent again changes nothing', async () => {
  const file = await registered();
  const refusal = { personRef: file.principal, code: 'CN-01', given: false, ...justNow() };
  const send = async () => (await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, refusal)).body;
  const { consentId, revision } = await send();
  expect(await send()).toMatchObject({ consentId, revision, changed: false });
  expect(await intake.count('recheck', file)).toBe(1);
});
