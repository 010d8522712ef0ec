import { letterGrounds } from './letter-grounds.js';

const open = (code: string, standing: string, more = {}) => ({ code, title: code, standing, bar: null, awaits: [], ...more });
const HARM = open('SG-01', 'adverse', { bar: 'adverse' });
const ASYLUM = open('SG-20', 'pending', { bar: 'pending' });
const NOTHING = { prohibiting: [], awaited: [], findings: [], isSupportDeclined: false, risks: [] };
const groundsOf = (all: { code: string }[], concerns: string[] = []) =>
  letterGrounds(
    all as never,
    all.map(({ code }) => code),
    concerns,
  );

test('a prohibited return gives its bar, adverse findings and reported risks, and nothing that is unassessed', () => {
  const assessment = open('SG-02', 'adverse');
  const all = [HARM, ASYLUM, assessment, open('SG-06', 'unanswered'), open('SG-29', 'pending')];
  expect(groundsOf(all, ['realRiskOfHarm', 'debtOutstanding'])).toEqual({
    ...NOTHING,
    prohibiting: [HARM],
    findings: [assessment],
    risks: ['debtOutstanding'],
  });
});

test('without an adverse bar, a pending one is given', () => {
  expect(groundsOf([ASYLUM, open('SG-01', 'unanswered')])).toEqual({ ...NOTHING, awaited: [ASYLUM] });
});

test('declined support is no finding about the person', () => {
  expect(groundsOf([open('SG-34', 'adverse')])).toEqual({ ...NOTHING, isSupportDeclined: true });
});

test('a safeguard that the letter does not name is left out', () => {
  expect(letterGrounds([open('SG-02', 'adverse')] as never, [], [])).toEqual(NOTHING);
});
