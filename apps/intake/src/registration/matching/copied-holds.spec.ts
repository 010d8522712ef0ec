import { randomUUID } from 'node:crypto';
import { ConcernRaised, messageOf } from '@safeguard/contracts';
import type { CaseFile } from '../../../test/case-file.js';
import { intake, REASONS, register, setUpLinkedCases, view } from '../../../test/linked-cases-setup.js';
import { received } from '../../../test/running-intake.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';

setUpLinkedCases();

const identityOf = (given: string, family: string, birthDate: string) => ({ names: [{ given, family }], birthDate });
const registered = (identity: object, more = {}) => register({ persons: [{ identity }], ...more });
const holdsOf = async (file: CaseFile) => (await view(file)).halts;
async function decide(user, file: CaseFile) {
  const [{ matchId }] = (await intake.get(user, `/api/returns/${file.caseRef}/identity-matches`)).body.items;
  return intake.act(user, file, `identity-matches/${matchId}/decision`, { answer: 'different', reasons: REASONS }, {});
}
const retract = (file: CaseFile, actId: string) =>
  intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-details', explanation: REASONS }, {});

test('"different people" ends only the danger holds copied from the stranger’s case, and a retraction restores them', async () => {
  const identity = identityOf('Wei', 'Wang', '1959-03-04');
  const stranger = await registered(identity);
  const file = await registered(identity, { party: { kind: 'family' } });
  const brother = await registered(identityOf('Jun', 'Wang', '1958-07-08'), { party: { partyId: (await view(file)).party.partyId } });
  const reportThreat = ({ caseRef }: CaseFile) => {
    const report = { caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
    const concern = messageOf(ConcernRaised, { ...report, organisation: 'ngo-harbour', safety: 'threatened' });
    return intake.app.get(ArrivalService).other('concern', [received(concern)]);
  };
  const isActive = `cause = 'not-safe' AND stop_id NOT IN (SELECT stop_id FROM stop_end)`;
  const dangers = async () => [
    await intake.count('stop', stranger, isActive),
    await intake.count('stop', file, isActive),
    await intake.count('stop', brother, isActive),
  ];
  const separate = async () => {
    await decide('olga.officer', file);
    return (await decide('sara.senior', file)).body.actId;
  };
  await reportThreat(stranger);
  expect(await dangers()).toEqual([1, 1, 1]);
  const actId = await separate();
  expect([await holdsOf(stranger), await holdsOf(file), await holdsOf(brother)]).toEqual([['not-safe'], [], []]);

  expect((await retract(file, actId)).status).toBe(200);
  expect(await dangers()).toEqual([1, 1, 1]);

  await reportThreat(brother);
  expect(await dangers()).toEqual([1, 2, 2]);
  expect((await decide('selim.senior', file)).body.inForce).toBe(true);
  expect(await dangers()).toEqual([1, 1, 1]);
});
