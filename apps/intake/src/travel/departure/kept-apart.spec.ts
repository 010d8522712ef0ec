import { readFileSync } from 'node:fs';
import { ReturnRelated } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import type { CaseFile } from '../../../test/case-file.js';
import { depart, family, givenTravellers, intake, legs, REASONS, setUpDepartures, travelDay } from '../../../test/departure-setup.js';

setUpDepartures();

const KEPT_APART = { status: 409, type: '/problems/kept-apart' };
const refs = (...files: CaseFile[]) => files.map(({ caseRef }) => caseRef);
const book = async (from: string, ...files: CaseFile[]) =>
  (await intake.post('olga.officer', '/api/journeys', { legs: legs(travelDay, from), returns: refs(...files) })).body;

/** Returns the cases of an approved woman, her sister, and her husband, whom a senior officer has removed from the family. */
async function afterRemoval(): Promise<[CaseFile, CaseFile, CaseFile]> {
  const files = (await givenTravellers(3, { partyId: await family() }, { aboard: 0, rechecks: [] })) as [CaseFile, CaseFile, CaseFile];
  const removal = await intake.act('sara.senior', files[0], 'family/removal', { remove: files[2].caseRef, ...REASONS });
  expect(removal.status).toBe(200);
  for (const file of files) expect((await intake.act('selim.senior', file, 'stop/end', REASONS)).status).toBe(200);
  return files;
}
const sharePartner = (one: CaseFile, other: CaseFile) =>
  intake.outside.query(
    'UPDATE support_confirmation SET partner_id = (SELECT partner_id FROM support_confirmation WHERE return_id = $2) WHERE return_id = $1',
    [one.returnId, other.returnId],
  );
const reconfirm = async (file: CaseFile) => (await intake.act('olga.officer', file, 'reconfirmation', REASONS)).body;

describe('a relative who was removed from the family', () => {
  test('shares no journey or flight with any member, until a senior officer joins them again', async () => {
    const [woman, sister, husband] = await afterRemoval();
    for (const member of [woman, sister]) expect(await book('11:00', member, husband)).toMatchObject(KEPT_APART);
    expect(await book('11:00', woman, sister)).toMatchObject({ version: 1 });
    expect(await book('11:00', husband)).toMatchObject(KEPT_APART);
    expect(await book('12:00', husband)).toMatchObject({ version: 1 });
    await intake.act('selim.senior', husband, 'family', { with: woman.caseRef, ...REASONS }, {});
    expect(await book('13:00', woman, husband)).toMatchObject({ version: 1 });
  });

  test('is reported to the partner service for every family member, and the report is cleared when the relative rejoins', async () => {
    const [woman, sister, husband] = await afterRemoval();
    const reported = ({ caseRef }: CaseFile) =>
      intake.partner.neighbour.of(ReturnRelated, caseRef).findLast(({ removedRelatives }) => removedRelatives)?.removedRelatives;
    await until(() => [woman, sister].every((member) => String(reported(member)) === husband.caseRef));
    await intake.act('selim.senior', husband, 'family', { with: woman.caseRef, ...REASONS }, {});
    await until(() => [woman, sister].every((member) => reported(member)?.length === 0));
  });

  test('blocks the approval of a member who shares a partner with the removed relative, whose own case shows nothing', async () => {
    const [woman, sister, husband] = await afterRemoval();
    await sharePartner(woman, husband);
    expect(await reconfirm(woman)).toMatchObject(KEPT_APART);
    for (const file of [sister, husband]) expect(await reconfirm(file)).toMatchObject({ state: 'approved' });
  });

  test('blocks the departure of a member whom an earlier release booked on the same journey', async () => {
    const [[woman, husband], partyId] = [(await givenTravellers(2)) as [CaseFile, CaseFile], await family()];
    await intake.outside.query('UPDATE planned_return SET party_id = $2 WHERE return_id = $1', [woman.returnId, partyId]);
    await intake.outside.query('UPDATE planned_return SET former_parties = $2 WHERE return_id = $1', [husband.returnId, [partyId]]);
    expect((await depart(woman)).body).toMatchObject(KEPT_APART);
  });

  test('the upgrade suspends an approval that shares a partner with the removed relative, and only that case says why', async () => {
    const files = await afterRemoval();
    const [woman, , husband] = files;
    for (const file of files) await reconfirm(file);
    await sharePartner(woman, husband);
    await intake.outside.query(
      readFileSync('apps/intake/src/database/migrations/202701051352-shared-with-removed-relative.data.sql', 'utf8'),
    );
    const views = await Promise.all(files.map(async ({ caseRef }) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body));
    expect(views.map((view) => [view.state, JSON.stringify(view).includes('removed-relative')])).toEqual([
      ['suspended', true],
      ['approved', false],
      ['approved', false],
    ]);
  });
});
