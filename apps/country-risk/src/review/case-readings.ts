import { DatedEvidence, daysAfter } from '@safeguard/rules';
import type { EvidenceOnFile, Mode } from '@safeguard/rules';
import { NOTED_KIND } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { ReadingRules } from '../rulebook/rulebook-content.js';
import { CaseReading } from './case-reading.js';
import { withDeterminations } from './determinations.js';
import { factsOfAll, personsConcerned, recordsGiven } from './persons.js';
import type { ReviewCase } from './review-case.js';
import type { Readings } from './standing.js';

/** The file of a case as it stands on a day, with the region notes that country-risk itself holds (ruling 2). */
export function evidenceOf(review: ReviewCase, destination: DestinationReading, rulebook: Rulebook, today: string): DatedEvidence {
  const { content, evidence } = rulebookFor(rulebook, review.state);
  const rules = content.reading.evidence;
  const overtakenBy = overtaking(destination, rules);
  const onFile = withDeterminations(recordsGiven(review, rules), review, today);
  // A note on the file does not say of which place it speaks: it may be the routine one on the country.
  const records =
    destination.warnings === undefined ? onFile : onFile.filter(({ kind, outcome }) => kind !== NOTED_KIND || outcome === 'adverse');
  return new DatedEvidence(
    {
      records: destination.notes.length === 0 ? records : [...records, ...destination.notes],
      today,
      lastDay: review.travelWindow?.latest ?? null,
      personsFor: personsConcerned(review.persons, review.facts, rules),
      ...(overtakenBy === null ? {} : { overtakenBy }),
    },
    evidence,
  );
}

/** By kind the last day whose papers a crisis or an advisory has overtaken: assessments of its own day too, of others those before it. */
function overtaking(
  { crisisSince, crisisNow, advisorySince }: DestinationReading,
  rules: ReadingRules['evidence'],
): Record<string, string> | null {
  if (crisisSince === null && crisisNow === null) return null;
  const assessments = crisisSince === null ? [] : rules.fallsWithCrisis.map((kind) => [kind, crisisSince] as const);
  const notes = crisisNow === null ? [] : (rules.saysNothingOfLaterCrisis ?? []).map((kind) => [kind, daysAfter(crisisNow, -1)] as const);
  const answers =
    advisorySince === undefined
      ? []
      : Object.entries(rules.saysNothingOfLaterAdvisory ?? {}).flatMap(([kind, safeguards]) =>
          safeguards.map((safeguard) => [`${kind} ${safeguard}`, daysAfter(advisorySince, -1)] as const),
        );
  return Object.fromEntries([...assessments, ...notes, ...answers]);
}

/** Readings of a case, each made once. */
export function readingsOf(review: ReviewCase, destination: DestinationReading, rulebook: Rulebook, evidence: EvidenceOnFile): Readings {
  const file = { facts: factsOfAll(review.facts, review.persons), evidence, destination, rulebook };
  const made = new Map<Mode, CaseReading>();
  const madeWithServices = new Map<Mode, CaseReading>();
  return (mode, servicesThere) => {
    const those = servicesThere ? madeWithServices : made;
    let reading = those.get(mode);
    if (reading === undefined) {
      reading = new CaseReading(file, mode, servicesThere);
      those.set(mode, reading);
    }
    return reading;
  };
}
