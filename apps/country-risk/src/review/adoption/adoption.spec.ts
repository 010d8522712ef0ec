import { SYSTEM, Transactions } from '@safeguard/persistence';
import { releasedRulebook } from '../../../test/released-rulebook.js';
import { RunningService } from '../../../test/running-service.js';
import { AdoptionService } from './adoption.service.js';

const PATH = '/api/rulebook/adoption';
const STATES = { 'authority-north': 'IT', 'authority-south': 'DE' };

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start({ COUNTRY_RISK_AUTHORITY_STATES: JSON.stringify(STATES) });
});
afterAll(() => service.stop());

const adopted = async () =>
  (await service.read('sara.senior', '/api/readiness/authority-states')).body.items.map((each) => each.hasAdoptedRulebook);
const insertAs = (context: object, row: string[]) =>
  service.app.get(Transactions).run(context, (tx) => tx.query(`INSERT INTO rulebook_adoption VALUES ($1, $2, $3, '2020-01-01')`, row));

test('a senior officer sees the changes since the last adoption, and adopts the version in force for their own authority', async () => {
  const { body: first } = await service.read('sara.senior', PATH);
  expect(first).toMatchObject({ adoption: null, rules: [] });

  const old = releasedRulebook();
  await service.app
    .get(Transactions)
    .run(SYSTEM, (tx) => tx.query('INSERT INTO rulebook VALUES ($1, $2, now())', [old.digest, old.canonical]));
  const senior = { userId: 'earlier', organisation: 'authority-north', roles: ['senior-officer'] };
  await expect(insertAs(senior, ['authority-south', old.digest, 'earlier'])).rejects.toThrow();
  await insertAs(senior, ['authority-north', old.digest, 'earlier']);
  const { body: changed } = await service.read('sara.senior', PATH);
  expect(changed.adoption).toMatchObject({ digest: old.digest, adoptedBy: 'earlier' });
  expect(changed.rules).toContainEqual(expect.objectContaining({ code: 'SG-52', change: 'added' }));
  expect(JSON.stringify(changed)).not.toMatch(/"SG-DE-\d+"|overlays\.DE/);
  expect(await adopted()).toEqual([false, false]);

  expect((await service.enter(PATH, { digest: old.digest }, 'sara.senior')).status).toBe(412);
  expect((await service.enter(PATH, { digest: first.digest }, 'olga.officer')).status).toBe(403);
  await service.enter(PATH, { digest: first.digest }, 'sara.senior');
  const { body: again } = await service.enter(PATH, { digest: first.digest }, 'selim.senior');
  const adoption = { digest: first.digest, adoptedBy: expect.stringMatching(/sara\.senior$/) };
  expect(again).toMatchObject({ adoption, rules: [], tables: [] });
  expect(await adopted()).toEqual([true, false]);
  expect(await service.app.get(AdoptionService).of('authority-north', first.digest)).toMatchObject(adoption);
});
