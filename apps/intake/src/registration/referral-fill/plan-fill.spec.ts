import { NOTHING_FILLED } from './filled.js';
import { planFill, withoutContradiction } from './plan-fill.js';

const EMPTY = { facts: {}, evidence: [], filled: NOTHING_FILLED, warnedOn: {} };
const evidence = (kind, validFrom, more = {}) => ({
  ...{ kind, validFrom, outcome: 'favourable', basis: 'issued', issuerRole: 'lawyer', validUntil: null },
  ...more,
});

/** Returns the planned outcome for one fact. */
function outcome(name, { stated, earlier, offered, withheld = false }) {
  const file = {
    ...EMPTY,
    facts: stated === undefined ? {} : { [name]: stated },
    filled: { facts: earlier === undefined ? {} : { [name]: earlier }, evidenceIds: [] },
  };
  const facts = offered === undefined ? [] : [{ name, value: offered, withheld }];
  const [{ value, filled, conflict }] = planFill(file, { facts, evidence: [] }).facts;
  return [value, filled, conflict];
}

test.each([
  ['an unknown fact is filled', { offered: 'trial' }, ['trial', 'trial']],
  ['an earlier fill is replaced', { stated: 'trial', earlier: 'trial', offered: 'concluded' }, ['concluded', 'concluded']],
  ['a warning overrules a reassuring answer', { stated: 'none', offered: 'trial' }, ['trial', 'trial', 'referral-wins']],
  ['a warning overrules another warning', { stated: 'owed', offered: 'trial' }, ['trial', 'trial', 'referral-wins']],
  ['the warning recorded on the return is kept', { stated: 'trial', offered: 'concluded' }, ['trial', undefined, 'return-stands']],
  ['a warning added after a fill is kept', { stated: 'owed', earlier: 'none', offered: 'none' }, ['owed', undefined, 'return-stands']],
  ['of two reassuring answers the referral’s wins', { stated: 'none', offered: 'concluded' }, ['concluded', 'concluded']],
  ['a fact that is no longer offered becomes unknown', { stated: 'trial', earlier: 'trial' }, []],
  ['somebody else’s answer is not cleared', { stated: 'owed', earlier: 'none' }, ['owed']],
  ['a withheld warning fills nothing', { offered: 'trial', withheld: true }, []],
  ['a withheld warning disputes a denial', { stated: 'none', offered: 'trial', withheld: true }, ['none', undefined, 'withheld']],
  ['a withheld warning accepts any warning', { stated: 'owed', offered: 'trial', withheld: true }, ['owed']],
  ['a warning stays after consent ends', { stated: 'owed', earlier: 'owed', offered: 'trial', withheld: true }, ['owed', 'owed']],
  ['an outdated reassurance goes after consent ends', { stated: 'none', earlier: 'none', offered: 'trial', withheld: true }, []],
])('%s', (_, given, [value, filled, conflict]) => {
  expect(outcome('proceedings', given)).toEqual([value, filled, conflict]);
});

test('lists are merged, and only the referral’s own items are removed later', () => {
  const list = (given) => outcome('exploitationTypes', given).slice(0, 2);
  expect(list({ stated: ['a', 'b'], offered: ['b', 'c'] })).toEqual([['a', 'b', 'c'], ['c']]);
  expect(list({ stated: ['a', 'b', 'c'], earlier: ['c'] })).toEqual([['a', 'b'], undefined]);
  expect(list({ stated: ['c'], earlier: ['c'], offered: ['c', 'd'], withheld: true })).toEqual([['c'], ['c']]);
  expect(list({ stated: ['c'], earlier: ['c'] })).toEqual([undefined, undefined]);
});

test('if two linked referrals disagree, the value that reports a risk is used', () => {
  const facts = ['confirmed', 'reasonable-grounds'].map((value) => ({ name: 'identificationStatus', value, withheld: false }));
  expect(planFill(EMPTY, { facts, evidence: [] }).facts).toMatchObject([{ value: 'reasonable-grounds' }]);
});

test('evidence clears a risk indicator only if it is dated on or after the day of the report', () => {
  const file = { ...EMPTY, facts: { legalAidGiven: 'no' }, warnedOn: { legalAidGiven: '2027-05-10' } };
  const advisedOn = (day) =>
    planFill(file, {
      facts: [{ name: 'legalAidGiven', value: 'yes', withheld: false }],
      evidence: [{ record: evidence('EV-11', day), withheld: false }],
    }).facts[0].value;
  expect([advisedOn('2027-05-09'), advisedOn('2027-05-10')]).toEqual(['no', 'yes']);
});

test('evidence is filed once and retracted with its source record, and an open identification supersedes the return’s own decision', () => {
  const onFile = [
    evidence('EV-11', '2027-05-01', { evidenceId: 'kept' }),
    evidence('EV-27', '2027-05-01', { evidenceId: 'fallen' }),
    evidence('EV-07', '2026-01-01', { evidenceId: 'old decision' }),
    evidence('EV-27', '2027-04-01', { evidenceId: 'of the officer' }),
  ];
  const plan = planFill(
    { ...EMPTY, evidence: onFile, filled: { facts: {}, evidenceIds: ['kept', 'fallen'] } },
    {
      facts: [{ name: 'identificationStatus', value: 'indicators-noted', withheld: false }],
      evidence: [
        { record: evidence('EV-11', '2027-05-01'), withheld: false },
        { record: evidence('EV-08', '2027-05-02'), withheld: false },
        { record: evidence('EV-33', '2027-05-02'), withheld: true },
      ],
    },
  );
  expect(plan).toMatchObject({ add: [{ kind: 'EV-08' }], retract: ['fallen', 'old decision'], keep: ['kept'] });
});

test('resolving a contradiction drops a reassuring value, never a risk indicator', () => {
  const resolve = (before, name, value) => {
    const plan = planFill({ ...EMPTY, facts: before }, { facts: [{ name, value, withheld: false }], evidence: [] });
    const resolved = withoutContradiction(plan, ['presenceNeeded', 'proceedings'], before);
    return resolved && Object.fromEntries(resolved.facts.map((fact) => [fact.name, fact.value ?? 'unknown']));
  };
  expect(resolve({ proceedings: 'none' }, 'presenceNeeded', 'yes')).toEqual({ presenceNeeded: 'yes', proceedings: 'unknown' });
  expect(resolve({ presenceNeeded: 'yes' }, 'proceedings', 'concluded')).toEqual({ proceedings: 'unknown' });
  expect(resolve({ presenceNeeded: 'yes' }, 'proceedings', 'trial')).toBeUndefined();
});
