import { readdirSync, readFileSync } from 'node:fs';
import { REFUSE } from '../../../test/acting-intake.js';
import { answerMatch, edit, intake, matchesOf, registerReturn, returnOf, setUpLinks, somebody } from '../../../test/link-setup.js';
import { alertFor, bodyOf, record, refer, WHY } from '../../../test/referral-setup.js';
import { ReferralIndex } from '../../referral/lifecycle/referral-index.service.js';
import { BlindIndexService } from '../blind-index/blind-index.service.js';

setUpLinks();

const CHILD = { ageGroup: 'in-doubt', consent: 'child' };
const holdsOf = async (caseRef) => (await returnOf(caseRef)).halts;
/** Returns one identity for each age, all with the same name. The ages apply at the end of this year. */
function identitiesAged(...ages: number[]) {
  const { names } = somebody();
  return ages.map((age, index) => ({ names, birthDate: `${intake.clock.now().getUTCFullYear() - age}-0${index + 1}-01` }));
}

test('a forced return of an "adult" is held when the same name is referred as a child, and the link puts the age in doubt', async () => {
  const names = [{ given: 'Efosa', family: 'Igbinade' }];
  const caseRef = await registerReturn({ names, birthDate: '2008-01-01' }, { returnBasis: 'forced' });
  const id = await refer(intake, { ...CHILD, identity: { names, birthDate: '2009-06-05' } });
  expect(await matchesOf(id)).toMatchObject([{ caseRef, strength: 'weak', holdsReturn: true }]);
  expect(await holdsOf(caseRef)).toEqual(['referral']);
  await alertFor(intake, id, 'match');
  bodyOf(await answerMatch(id, 'same'));
  expect((await returnOf(caseRef)).facts).toMatchObject({ ageInDoubt: 'yes', isChild: 'yes' });
});

test('a return registered after the referral is held if the ages differ by up to five years', async () => {
  const [child, within, beyond] = identitiesAged(16, 21, 22);
  await refer(intake, { ...CHILD, identity: child });
  expect([await holdsOf(await registerReturn(within)), await holdsOf(await registerReturn(beyond))]).toEqual([['referral'], []]);
});

test('a child on a return matches a referral of an adult', async () => {
  const [child, adult] = identitiesAged(16, 20);
  const caseRef = await registerReturn(child);
  await refer(intake, { identity: adult });
  expect(await holdsOf(caseRef)).toEqual(['referral']);
});

test.each([
  ['referral', (id) => record(intake, 'ida.identifier', id, 'age', { ageGroup: 'in-doubt', reasons: WHY })],
  ['return', async (_, caseRef) => bodyOf(await edit(caseRef, { facts: { ageInDoubt: 'yes' } }))],
])('two adults match once the %s puts the age in doubt', async (_, doubt) => {
  const [younger, older] = identitiesAged(20, 23);
  const [id, caseRef] = [await refer(intake, { identity: younger }), await registerReturn(older)];
  expect(await holdsOf(caseRef)).toEqual([]);
  await doubt(id, caseRef);
  expect(await holdsOf(caseRef)).toEqual(['referral']);
});

test('a child whose return was refused is held when registered again as an adult', async () => {
  const [child, adult] = identitiesAged(16, 20);
  bodyOf(await intake.post('salma.senior', `/api/returns/${await registerReturn(child)}/decision`, REFUSE, { revision: 1 }));
  expect(await holdsOf(await registerReturn(adult))).toEqual(['same-person']);
});

test('the upgrade finds the age disputes among open cases', async () => {
  const [[doubted, adult], [childOnReturn, referredAdult]] = [identitiesAged(19, 22), identitiesAged(16, 20)];
  const caseRefs = [await registerReturn(adult), await registerReturn(childOnReturn)];
  // Before the upgrade, a child had no search tokens for other birth years.
  await intake.outside.query('UPDATE person_token SET tentative = false');
  const id = await refer(intake, { identity: doubted });
  await refer(intake, { identity: referredAdult });
  await intake.outside.query(
    `UPDATE referral_record SET facts = facts || '{"ageGroup": "in-doubt"}' WHERE referral_id = $1 AND kind = 'form'`,
    [id],
  );
  expect(await Promise.all(caseRefs.map(holdsOf))).toEqual([[], []]);

  const folder = 'apps/intake/src/database/migrations';
  await intake.outside.query(readFileSync(`${folder}/${readdirSync(folder).find((name) => name.includes('match-age-disputes'))}`, 'utf8'));
  await intake.app.get(ReferralIndex).onModuleInit();
  while ((await intake.outside.query('SELECT FROM person_to_index')).rowCount > 0) await intake.app.get(BlindIndexService).catchUp();
  expect(await Promise.all(caseRefs.map(holdsOf))).toEqual([['referral'], ['referral']]);
});
