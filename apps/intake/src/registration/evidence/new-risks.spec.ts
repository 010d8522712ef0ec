import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { TASK_RULES } from '../../person/rules/task-rules.js';

const { conclusions, evidence } = PROCESS_RULES.newRisks;
const { factors } = parse(readFileSync('apps/country-risk/rulebook/core/factors.yaml', 'utf8')) as { factors: { condition: string }[] };

/** Every fact value that the rulebook counts towards a risk factor, as `fact=value`, or as `fact` for a number. */
const FACTOR_ANSWERS = factors.flatMap(({ condition }) =>
  [...condition.matchAll(/f\.(\w+)(?:, \[(.*?)\])?/g)].flatMap(([, name = '', values]) =>
    values === undefined ? [name] : values.split(',').map((value) => `${name}=${value.replaceAll(/[' ]/g, '')}`),
  ),
);

const EXEMPTIONS = {
  'health and specific needs, which a physician or counsellor assesses': [
    ...['selfHarmRisk=yes', 'seriousIllness=yes', 'mentalHealthCondition=yes', 'substanceDependence=yes', 'disability=yes'],
    ...['pregnancy=early', 'pregnancy=late', 'pregnancy=recent-birth'],
  ],
  'needs that reintegration support answers': [
    ...['familySupport=none', 'networkAtDestination=no', 'safeHousing=no', 'incomePlan=no', 'otherDebts=yes', 'loneParent=yes'],
  ],
  'the passing of time': ['yearsAway', 'ageBand=18-20'],
  'being a child outdates it, and a parent adds no danger': ['childSituation=with-parent'],
};

test('every risk factor of the rulebook outdates the assessment, apart from the listed exceptions', () => {
  const { risks } = conclusions.find(({ fact }) => fact === 'assessmentStatus')!;
  const outdating = Object.entries(risks).flatMap(([name, values]) => values.map((value) => `${name}=${value}`));
  expect(new Set(FACTOR_ANSWERS.filter((answer) => !outdating.includes(answer)))).toEqual(new Set(Object.values(EXEMPTIONS).flat()));
});

test.each(['EV-01', 'EV-03', 'EV-05', 'EV-06', 'EV-10', 'EV-28'])('the tasks ask for whatever outdates %s before they file it', (kind) => {
  const parts = TASK_RULES.tasks.flatMap((task) => task.parts);
  const filedIn = parts.findIndex(({ records = [] }) => records.some((record) => record.kind === kind));
  const askedIn = (name: string) =>
    parts.findIndex(({ questions = [] }) => questions.some(({ fact, facts = [] }) => [fact, ...facts].some((each) => each === name)));
  const rules = [...conclusions.filter((rule) => rule.evidence === kind), ...evidence.filter(({ kinds }) => String(kinds).includes(kind))];
  const names = rules.flatMap(({ risks }) => Object.keys(risks));
  expect(names).not.toEqual([]);
  expect(names.filter((name) => askedIn(name) > filedIn)).toEqual([]);
});
