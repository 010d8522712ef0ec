import { BarsChanged, messageOf, ReturnRelated } from '@safeguard/contracts';
import { COORDINATOR, facts, OTHER } from '../../../test/harness.js';
import { service, useConfirmationFixture } from '../../../test/confirmation-fixture.js';

useConfirmationFixture();

type Case = { readonly caseRef: string };

async function keepApart({ caseRef }: Case, ...removed: Case[]): Promise<void> {
  await service.send(messageOf(ReturnRelated, { caseRef, related: [], removedRelatives: removed.map((each) => each.caseRef) }));
  await service.settled();
}
const engaged = async ({ caseRef }: Case) =>
  (
    await service.rows<{ offer: string }>(
      `SELECT organisation || ' ' || state AS offer FROM offer WHERE case_ref = $1 AND state IN ('open', 'confirmed') ORDER BY 1`,
      [caseRef],
    )
  ).map(({ offer }) => offer);

/** Two cases that ngo-harbour has confirmed. Only then does a second partner join the directory. */
async function couple() {
  await service.partner('ngo-harbour');
  const [woman, husband] = [facts(), facts()];
  const [hers, his] = [await service.requested(woman), await service.requested(husband)];
  for (const { requestId } of [hers, his]) expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  await service.partner('ngo-lighthouse');
  return { woman, husband, hers: hers.requestId, his: his.requestId };
}

describe('a relative who was removed as a danger', () => {
  test('keeps the shared partner and sees no change, while the person at risk gets another partner', async () => {
    const { woman, husband, hers, his } = await couple();
    const shown = async () => {
      const { asOf: _asOf, ...view } = (await service.call('olga.officer', 'get', `/api/support-requests/${his}/matching`)).body;
      return [view.barred, view.suitable, view.partners.map(({ name }: { name: string }) => name)];
    };
    const before = await shown();
    await keepApart(woman, husband);
    expect([await engaged(woman), await engaged(husband)]).toEqual([['ngo-lighthouse open'], ['ngo-harbour confirmed']]);
    expect((await service.confirm(OTHER, hers)).status).toBe(201);
    expect(await shown()).toEqual(before);
    expect(service.published(BarsChanged).filter(({ caseRef }) => caseRef === husband.caseRef)).toEqual([]);
  });

  test('is never offered to the principal’s new support partner until the two are a family group again', async () => {
    const { woman, husband, hers, his } = await couple();
    await keepApart(woman, husband);
    await service.confirm(OTHER, hers);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${his}/withdrawal`, { reason: 'capacity' });
    expect(await engaged(husband)).toEqual([]);
    await keepApart(woman);
    expect(await engaged(husband)).toEqual(['ngo-lighthouse open']);
  });

  test('loses the shared partner if the person at risk has already left', async () => {
    const { woman, husband } = await couple();
    await service.rows(`UPDATE support_case SET phase = 'departed' WHERE case_ref = $1`, [woman.caseRef]);
    await keepApart(woman, husband);
    expect([await engaged(woman), await engaged(husband)]).toEqual([['ngo-harbour confirmed'], ['ngo-lighthouse open']]);
  });

  test('is not offered to the principal’s support partner when the relative’s facts arrive later', async () => {
    const [{ woman, husband, his }, later] = [await couple(), facts()];
    await service.call(COORDINATOR, 'post', `/api/support-requests/${his}/withdrawal`, { reason: 'capacity' });
    await keepApart(woman, husband, later);
    await service.requested(later);
    expect(await engaged(later)).toEqual(['ngo-lighthouse open']);
  });

  test('cannot be confirmed by the partner of the person at risk, even through direct SQL', async () => {
    const { woman, husband } = await couple();
    await service.rows(`UPDATE confirmation SET state = 'released' WHERE case_ref = $1`, [husband.caseRef]);
    await keepApart(woman, husband);
    const again = `INSERT INTO confirmation SELECT (jsonb_populate_record(k, jsonb_build_object('confirmation_id', gen_random_uuid(), 'state', 'standing'))).*
      FROM confirmation k WHERE case_ref = $1`;
    await expect(service.rows(again, [husband.caseRef])).rejects.toMatchObject({ constraint: 'partner_kept_apart' });
  });
});
