import { sourcesOn } from './cited-sources.js';
import { loadRulebook } from './load-rulebook.js';

const { safeguards, bibliography } = loadRulebook().content;
const inForce = (code: string, day: string): string[] =>
  sourcesOn(day, safeguards.find((rule) => rule.code === code)!.sources, bibliography)
    .filter((source) => source.inForce)
    .map(({ instrument }) => instrument);

test('the Regulation replaces the Return Directive on 17 October 2027 in every safeguard that cites the Directive', () => {
  const citing = safeguards.map(({ code }) => code).filter((code) => inForce(code, '2027-10-16').includes('RD'));
  expect(citing).toHaveLength(11);
  for (const code of citing)
    expect([code, inForce(code, '2027-10-17').filter((one) => ['RD', 'RR'].includes(one))]).toEqual([code, ['RR']]);
  expect(inForce('SG-14', '2027-10-16')).not.toContain('RR');
});

test('an article with its own date applies before the rest of its instrument', () => {
  expect(['2026-10-15', '2026-10-16'].map((day) => inForce('SG-47', day).includes('RR'))).toEqual([false, true]);
});
