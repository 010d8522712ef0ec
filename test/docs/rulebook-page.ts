import { DESTINATION_LEVELS, INDIVIDUAL_LEVELS, vocabularyLabelsIn } from '@safeguard/contracts';
import { citedSources, periodOf } from '../../apps/country-risk/src/rulebook/cited-sources.js';
import { loadRulebook } from '../../apps/country-risk/src/rulebook/load-rulebook.js';
import type { Bibliography, OverlayRules, SafeguardRule } from '../../apps/country-risk/src/rulebook/rulebook-content.js';
import { table } from './markdown.js';

const WAIVERS = { none: 'none', L1: 'possible (L1)', 'senior-note': 'none; needs a senior note' };

const code = (condition: string | boolean): string => `\`${String(condition).replaceAll(/\s+/g, ' ').trim()}\``;
const factsIn = (condition: string | boolean): string[] => String(condition).match(/\bf\.\w+/g) ?? [];

const { factors, safeguards, levels, bibliography, reading, overlays = {} } = loadRulebook().content;
const SOURCES = Object.assign({}, bibliography, ...Object.values(overlays).map((each) => each.bibliography)) as Bibliography;
/** Sources that began to apply before this day are cited without their dates, unless they end. */
const RECENT = '2026-01-01';

const cite = (citations: SafeguardRule['sources']): string =>
  citedSources(citations, SOURCES)
    .map(({ instrument, article = '', from = '', until }, index) => {
      const period = until === undefined ? periodOf(from < RECENT ? {} : { from }) : periodOf({ until });
      const notes = [period, citations[index]?.verify === true ? 'verify' : ''].filter(Boolean).map((note) => ` (${note})`);
      return `${instrument === 'ours' ? 'project policy' : instrument} ${article}`.trim() + notes.join('');
    })
    .join('; ');

/** The console's wording of the rules. */
const WORDS = vocabularyLabelsIn('en');
const worded = (rule: SafeguardRule, part: 'question' | 'explanation' | 'remedy'): string =>
  WORDS.get(`${rule.code}.${part}`) ?? rule[part];

const safeguardSection = (rule: SafeguardRule): string => `### ${rule.code} ${WORDS.get(rule.code) ?? rule.title}

${worded(rule, 'question')} ${worded(rule, 'explanation')}

- **Remedy:** ${worded(rule, 'remedy')}
- **Effect:** \`${rule.effect}\`. **Waiver:** ${WAIVERS[rule.lift]}.
- **Applies when:** ${code(rule.applies)}
- **Satisfied when:** ${code(rule.met)}
- **Sources:** ${cite(rule.sources)}`;

function overlaySection([state, { title, adds = [], strengthens = [], cites = {}, validDays = {} }]: [string, OverlayRules]): string {
  const changes = [
    ...strengthens.map((rule) => `- **${rule.code} is stricter.** ${rule.reason} (${cite(rule.sources)})`),
    ...Object.entries(cites).map(([rule, sources]) => `- **${rule}** also rests on ${cite(sources)}.`),
    ...Object.entries(validDays).map(([kind, days]) => `- **${kind}** is valid for ${String(days)} days.`),
  ];
  return [`## Overlay ${state}`, `${title}.`, changes.join('\n'), ...adds.map(safeguardSection)].join('\n\n');
}

export function rulebookPage(): string {
  const related = (condition: string): string =>
    safeguards
      .filter(({ applies }) => factsIn(applies).some((fact) => factsIn(condition).includes(fact)))
      .map((rule) => rule.code)
      .join(', ');
  return `# Rulebook

\`npm run reference\` generates this page from \`apps/country-risk/rulebook\`. **No lawyer has reviewed these rules.** See [how reviews work](../../concepts/risk-review.md) and [how to read the conditions](../rulebook-format.md#conditions).

## Risk factors

**The weights are this project's own.** No law or study sets them. An unknown factor counts one class lower.

A related safeguard is one that applies on the basis of the same facts. Every factor also affects the risk level, and through it SG-44 to SG-46.

${table(
  ['Code', 'Factor', 'Weight', 'Related safeguards', 'Condition'],
  factors.map((factor) => [
    factor.code,
    WORDS.get(factor.code) ?? factor.title,
    factor.weight,
    related(factor.condition),
    code(factor.condition),
  ]),
)}

## Overall level

Rows are the individual level, and columns the destination level. This table is also the project's own.

${table(
  ['Individual', ...DESTINATION_LEVELS],
  INDIVIDUAL_LEVELS.map((individual) => [individual, ...DESTINATION_LEVELS.map((level) => levels.overall[individual][level])]),
)}

## Safeguards

The [last section](#sources) gives each source's full title. Conditions use these definitions:

${Object.entries(reading.definitions)
  .map(([name, condition]) => `- \`${name}\`: ${code(condition)}`)
  .join('\n')}

${safeguards.map(safeguardSection).join('\n\n')}

${Object.entries(overlays).map(overlaySection).join('\n\n')}

## Sources

Check a source marked "verify" against the original before relying on it. A treaty's date is its general entry into force. Some articles have their own date, shown with the safeguard.

${table(
  ['Abbreviation', 'Source', 'Applies', 'Status'],
  Object.entries(SOURCES).map(([key, source]) => [key, source.title, periodOf(source), source.verify === true ? 'verify' : '']),
)}
`;
}
