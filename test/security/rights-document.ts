import { RETURN_STATES, ROLES } from '@safeguard/contracts';
import {
  ACTS,
  INDEPENDENT_OF,
  NAMED_BY,
  PARTNER_SEES,
  PARTS,
  POLICY,
  PURPOSE_OF,
  RELATIONS,
  relationsOf,
  SEE_INCIDENTS,
  SEPARATIONS,
  SIDES,
  VIEWS,
} from '@safeguard/identity';
import type { Act, Relation, Rule } from '@safeguard/identity';
import { OPERATIONS } from './operations.js';

const SHORT: Readonly<Record<Relation, string>> = {
  any: '●',
  own: 'own',
  invited: 'invited',
  supporting: 'supporting',
  behalf: 'behalf',
  mandate: 'mandate',
};

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n');

/** Grants in few words: roles that stand alike are named together. */
function whoMay(act: Act): string {
  const byRelation = new Map<string, string[]>();
  for (const role of ROLES) {
    const relations = relationsOf(role, act);
    if (relations.length === 0) continue;
    const how = relations.map((relation) => SHORT[relation]).join(' or ');
    byRelation.set(how, [...(byRelation.get(how) ?? []), role]);
  }
  return [...byRelation].map(([how, roles]) => (how === SHORT.any ? roles.join(', ') : `${roles.join(', ')} (${how})`)).join('; ');
}

function when(act: Act): string {
  const { during } = POLICY[act] as Rule;
  if (during === undefined) return '';
  const left = RETURN_STATES.filter((state) => state !== 'draft' && !during.states.includes(state));
  return during.states.length <= left.length ? during.states.join(', ') : `not ${left.join(', ')}`;
}

const asked = (act: Act): string => {
  const { human, fresh } = POLICY[act] as Rule;
  return [...(human === true ? ['a person'] : []), ...(fresh === true ? ['recent sign-in'] : [])].join(', ');
};

const callsOf = (act: Act): string =>
  [
    ...new Set(
      OPERATIONS.filter((operation) => operation.act === act).map(({ name }) =>
        name.replace(/\/(intake|country-risk|reintegration-partner|notification)(?=\/|$)/, '/*'),
      ),
    ),
  ]
    .map((name) => `\`${name}\``)
    .join('<br>');

/** docs/rights.md: the policy as people read it. */
export function rightsDocument(): string {
  return `# Rights

Written by \`npm run rights\` from the table that every service asks (\`libs/identity/src/policy.ts\`); a test holds it current. What is not here, nobody may. How many signatures a case takes, and its safeguards, are judged besides, in the use cases and in the database.

In brackets, how one must stand to what one asks for:

${Object.entries(RELATIONS)
  .filter(([relation]) => relation !== 'any')
  .map(([relation, meaning]) => `- **${relation}**: ${meaning}`)
  .join('\n')}

${table(
  ['act', 'who', 'in which state of the case', 'asks for', 'calls'],
  ACTS.map((act) => [`\`${act}\``, whoMay(act), when(act), asked(act), callsOf(act)]),
)}

## What of an act takes more

${table(
  ['of', 'to', 'who'],
  Object.values(PARTS).map(({ of, what, who }) => [`\`${of}\``, what, who.join(', ')]),
)}

With \`duty.name\` one names who is called for the own role, and besides:

${Object.entries(NAMED_BY)
  .map(([role, duties]) => `- ${role}: ${duties.join(', ')}`)
  .join('\n')}

## One account, one side

A token that names roles of two of these sides is refused (\`incompatible-roles\`).

${table(
  ['side', 'roles'],
  Object.entries(SIDES).map(([side, roles]) => [side, roles.join(', ')]),
)}

On a case, a role counts for nothing to somebody who stands to it like this:

${Object.entries(INDEPENDENT_OF)
  .map(([role, relations]) => `- ${role}: ${relations.join(', ')}`)
  .join('\n')}

## Two people

Some acts take somebody else than those who took part before: another person, not another account of theirs, and on a case not their deputy or whom they stand in for. The use case refuses it, and so does the database.

${table(
  ['act', 'who it must not be', 'answer', 'guard in the database'],
  SEPARATIONS.map(({ acts, than, problem, guard }) => [
    acts.map((act) => `\`${act}\``).join('<br>'),
    than.join('<br>'),
    `\`${problem}\``,
    `\`${guard}\``,
  ]),
)}

## What is shown of a case

All else of a case is shown to whoever may read it. Identity is no part of it: \`return.read-identity\`, \`return.read-file\`, \`handover.read\` and a search by name are asked for a purpose, which is recorded. What is shown here is codes, dates and what people wrote in their acts, to those whom their part in the case gives the right to it. They are not asked what for: that follows from how they stand to the case, and is recorded with the look.

${table(
  ['part', 'shown to'],
  Object.entries(VIEWS).map(([part, roles]) => [part, roles.join(', ')]),
)}

${table(['who looks at a case', 'for what'], Object.entries(PURPOSE_OF))}

## What is shown of a country

Its incident marks (harm after a return, in fives and by quarter) to: ${SEE_INCIDENTS.join(', ')}. All else of a profile to whoever may read it.

## What a partner is told of a request for support

- while it is asked: ${PARTNER_SEES.offered.join(', ')}
- besides, once it has confirmed: ${PARTNER_SEES.confirmed.filter((field) => !(PARTNER_SEES.offered as readonly string[]).includes(field)).join(', ')}
- after the approved handover, to the leading partner alone: name and contact (\`handover.read\`)
`;
}
