import { after, CURRENT, DAY, HOUR, NOW, OBJECTION, registeredCase, REVIEW, reviewed, safeguards } from '../../../test/standing.js';
import { worklistDue } from './due.js';

const due = (given: Parameters<typeof registeredCase>[0], at = NOW): string | undefined =>
  worklistDue(registeredCase({ current: CURRENT, review: REVIEW, ...given }), 'blocked', at)?.toISOString();
const objection = { ...OBJECTION, lodgedAt: after(-30 * DAY) };

test('a case is due three days before it travels, and stays due when that day is over', () => {
  expect(due({})).toBe('2026-03-20T03:00:00.000Z');
  expect(due({}, after(20 * DAY))).toBe('2026-03-20T03:00:00.000Z');
});

test('a case is never due before it was submitted', () => {
  expect(due({ submittedAt: new Date('2026-03-22T09:00:00Z') })?.slice(0, 10)).toBe('2026-03-22');
});

test('an objection that nobody answered in time comes before everything that is still to come', () => {
  expect(due({ objections: [objection] })?.slice(0, 10)).toBe('2026-02-13');
  expect(due({ objections: [{ ...objection, resolution: 'dismissed' }] })?.slice(0, 10)).toBe('2026-03-20');
});

test('T-03: whoever is unfit to travel is examined again within a fortnight; a certificate that is only missing is asked for at once', () => {
  const unfit = (standing: 'pending' | 'unanswered', at = NOW): string | undefined => {
    const open = [{ code: 'SG-29', effect: 'absolute-bar', standing }] as const;
    return due({ review: reviewed({ safeguards: safeguards({ open }) }) }, at)?.slice(0, 10);
  };
  expect(unfit('pending')).toBe('2026-03-14');
  expect(unfit('pending', after(20 * DAY))).toBe('2026-03-14'); // until it is done
  expect(unfit('unanswered')).toBe('2026-03-20');
});

test('of one day the gravest comes first, and what nobody has judged with it', () => {
  const hours = [null, 'critical', 'high', 'elevated', 'standard'] as const;
  const of = (level: (typeof hours)[number]): string | undefined => due({ review: level && { ...REVIEW, overallLevel: level } });
  expect(hours.map((level) => of(level)?.slice(11, 13))).toEqual(['00', '00', '01', '02', '03']);
});

test('what ended is not due any more; a review that does not come is', () => {
  expect(due({ current: { ...CURRENT, window: null, evidenceEnds: { 'EV-01': '2026-02-01' } } })?.slice(0, 10)).toBe('2026-03-30');
  const late = { current: { ...CURRENT, recordedAt: after(-2 * HOUR) }, review: null };
  expect(due(late)?.slice(0, 10)).toBe('2026-03-02');
});

test('T-11: after an arrival the first visit is due, which comes after a week only where the risk is high', () => {
  const arrivals = [{ kind: 'confirmed', at: NOW, handoverAccepted: true }] as const;
  const first = (overallLevel: 'standard' | 'high') =>
    worklistDue(registeredCase({ review: { ...REVIEW, overallLevel }, arrivals }), 'arrived', NOW)
      ?.toISOString()
      .slice(0, 10);
  expect([first('standard'), first('high')]).toEqual(['2026-04-02', '2026-03-09']);
});

test('nothing is due of a return that is over', () => {
  expect(worklistDue(registeredCase({ current: CURRENT, review: REVIEW }), 'closed', NOW)).toBeNull();
});
