import type { DemoUserName } from '@safeguard/identity';
import { ActingIntake } from '../../../test/acting-intake.js';
import { dayFromNow } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const INVITED = ['rita.representative', 'gabor.guardian', 'konrad.counsellor', 'ida.identifier'] as const;
const toReach = { names: [{ given: 'Invented', family: 'Person' }], contact: { phones: ['+1 555 0199'], safeWay: 'ask for the baker' } };
const whole = {
  ...toReach,
  birthDate: '1990-02-03',
  birthPlace: 'Sometown',
  numbers: [{ kind: 'national-id', number: '4711 0815' }],
  documents: [{ kind: 'passport', number: 'X 12345' }],
  inDoubt: true,
};
const issuer = { name: 'Invented Physician', organisation: 'A practice' };

test('each role sees only its part of the identity', async () => {
  const registration = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', lgbti: 'yes' },
    persons: [{ identity: whole }],
    placesOfRisk: [{ place: 'AL-11', reason: 'her uncle lives there' }],
    evidence: [{ kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: dayFromNow(0), issuer }],
  });
  expect([registration.status, registration.body.errors]).toEqual([201, undefined]);
  const { caseRef, persons } = registration.body as { caseRef: string; persons: { personRef: string }[] };
  for (const user of INVITED) {
    const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`, role: user.split('.')[1] };
    expect((await intake.act('olga.officer', { caseRef }, 'access', access, {})).status).toBe(201);
  }
  const seenBy = async (user: DemoUserName): Promise<unknown> => {
    const { status, body } = await intake.get(user, `/api/returns/${caseRef}/identity?purpose=support`);
    return status === 200 ? body : status;
  };
  const person = { personRef: persons[0]?.personRef, role: 'principal', erased: false };
  const everything = {
    caseRef,
    persons: [{ ...person, identity: whole }],
    placesOfRisk: [{ place: 'AL-11', reason: 'her uncle lives there' }],
    issuers: [{ evidenceId: expect.any(String), kind: 'EV-17', ...issuer }],
    disclosures: { lgbti: 'yes' },
  };
  for (const user of ['olga.officer', 'sara.senior', 'rita.representative', 'gabor.guardian'] as const)
    expect({ user, sees: await seenBy(user) }).toEqual({ user, sees: everything });
  expect(await seenBy('konrad.counsellor')).toEqual({
    ...{ caseRef, persons: [{ ...person, identity: toReach }] },
    ...{ placesOfRisk: [], issuers: [], disclosures: {} },
  });
  for (const user of ['ida.identifier', 'mona.monitor', 'dina.dpo', 'carla.coordinator', 'ana.analyst', 'otto.operator'] as const)
    expect({ user, sees: await seenBy(user) }).toEqual({ user, sees: 403 });
});
