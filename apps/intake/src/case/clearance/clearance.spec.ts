import type { ServiceCode } from '@safeguard/contracts';
import { residual } from '../../../test/case-file.js';
import { CONFIRMATION, CURRENT, BASELINE_SERVICES, NOW, readyCase, reviewed, safeguards } from '../../../test/snapshots.js';
import type { CaseSnapshot, Confirmation } from '../state/case-snapshot.js';
import { clearance, codesOf } from './clearance.js';

const obstacles = (differences: Partial<CaseSnapshot>): string[] => codesOf(clearance(readyCase(differences), NOW).obstacles);
const reviewWith = (given: Parameters<typeof safeguards>[0]) => ({ review: reviewed({ safeguards: safeguards(given) }) });
const without = (service: ServiceCode) => ({
  confirmations: [{ ...CONFIRMATION, services: BASELINE_SERVICES.filter((code) => code !== service) }],
});

describe('a waiver (L1)', () => {
  const first = { safeguard: 'SG-04', revision: 1, signedBy: 'sara.senior', overtaken: false };
  const second = { ...first, signedBy: 'selim.senior' };
  const lifted = { ...reviewWith({ open: ['SG-04'] }), lifts: [first, second] };

  test('clears a voluntary return when two senior officers sign it', () => {
    expect(obstacles(lifted)).toEqual([]);
  });

  test.each<[string, Partial<CaseSnapshot>]>([
    ['of a forced return', { current: { ...CURRENT, ownWish: false } }],
    ['a review without informed consent', reviewWith({ open: ['SG-04', 'SG-23'] })],
    ['of what a State has made an absolute bar', reviewWith({ open: ['SG-04'], effect: 'absolute-bar' })],
    ['by one of them twice', { lifts: [first, first] }],
    ['with a signature that was overtaken', { lifts: [first, { ...second, overtaken: true }] }],
    ['with one for another safeguard', { lifts: [first, { ...second, safeguard: 'SG-05' }] }],
    ['of an earlier revision', { revision: 2 }],
  ])('%s clears nothing', (_, differences) => {
    expect(obstacles({ ...lifted, ...differences })).toContain('SG-04');
  });

  test('clears nothing for a safeguard that cannot be waived', () => {
    const lifts = lifted.lifts.map((lift) => ({ ...lift, safeguard: 'SG-22' }));
    expect(obstacles({ ...reviewWith({ open: ['SG-22'] }), lifts })).toEqual(['G-04', 'SG-22']);
  });
});

describe('support (G-06)', () => {
  test.each<[Partial<Confirmation>, string | null, boolean]>([
    [{ region: 'NG-ED' }, 'NG-ED', true],
    [{ region: null }, 'NG-ED', true],
    [{ region: 'NG-LA' }, null, true],
    [{ region: 'NG-LA' }, 'NG-ED', false],
    [{ coversFrom: '2026-03-23' }, null, true],
    [{ coversFrom: '2026-03-24' }, null, false],
  ])('a confirmation with %j covers a return to the region %s: %s', (confirmation, destinationRegion, covers) => {
    const found = obstacles({ current: { ...CURRENT, destinationRegion }, confirmations: [{ ...CONFIRMATION, ...confirmation }] });
    expect(found.includes('G-06')).toBe(!covers);
  });

  test('a support confirmation does not override a review that leaves SG-34 open', () => {
    expect(obstacles(reviewWith({ open: ['SG-34'] }))).toEqual(['G-06', 'SG-34']);
  });

  test('the person may decline a service, except reception and services that a safeguard needs', () => {
    const declining = (service: ServiceCode) => ({ ...without(service), declinedByPerson: [service] });
    expect(obstacles(declining('SV-16'))).toEqual([]);
    expect(obstacles(declining('SV-01'))).toContain('SV-01');
    expect(obstacles({ ...declining('SV-16'), ...reviewWith({ residual: { 'SG-03': residual([['SV-16']]) } }) })).toContain('SV-16');
  });

  test.each<[ServiceCode[][], boolean]>([
    [[['SV-05']], true],
    [[['SV-05', 'SV-16']], false],
    [[['SV-05'], ['SV-16']], false],
    [[], false],
  ])('without SV-16 a safeguard that waits for %j is satisfied: %s', (groups, holds) => {
    const found = obstacles({ ...without('SV-16'), ...reviewWith({ residual: { 'SG-03': residual(groups) } }) });
    expect(found.includes('SG-03')).toBe(!holds);
  });
});
