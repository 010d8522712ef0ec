import { holds, resolve } from '@safeguard/rules';
import type { EvidenceOnFile, EvidenceRules, EvidenceState, Reading } from '@safeguard/rules';
import { flagsTogether } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { evidenceOf, readingsOf } from '../review/case-readings.js';
import { factsAsRead } from '../review/persons.js';
import type { ReviewCase } from '../review/review-case.js';
import type { CompiledSafeguard, Rulebook } from '../rulebook/compile-rulebook.js';
import type { InParts } from './in-parts.js';
import { wayOf } from './step.js';
import type { Helpful, Step, Way } from './step.js';

/** A case as it was reviewed: what ways are looked for in. */
export interface ReviewedCase {
  readonly review: ReviewCase;
  readonly destination: DestinationReading;
  readonly rulebook: Rulebook;
  /** `YYYY-MM-DD` */
  readonly today: string;
}

/** What a case would be after steps: facts of all who travel, papers on file, the destination, and what is confirmed. */
export interface SupposedCase {
  readonly reading: Reading;
  readonly pending: Reading;
  readonly windowKnown: boolean;
  /** Groups of services of which one is confirmed. */
  readonly confirmed: ReadonlySet<string>;
}

/** Any region or country will do where only that it is known matters. */
const SOME_PLACE = 'ZZ-ZZ';
const groupKey = (services: readonly string[]): string => services.join(' ');

/** A value that a helpful answer might be. */
export function exampleOf(helpful: Helpful): string | number {
  if (helpful === 'any') return SOME_PLACE;
  return 'atMost' in helpful ? helpful.atMost : (helpful.values[0] ?? 'unknown');
}

class WithObtained implements EvidenceOnFile {
  constructor(
    private readonly file: EvidenceOnFile,
    private readonly obtained: ReadonlySet<string>,
    private readonly rules: EvidenceRules,
    private readonly windowKnown: boolean,
  ) {}

  state(kind: string, safeguard: string | null): EvidenceState {
    if (!this.windowKnown && this.rules.boundToWindow.has(kind)) return this.file.state(kind, safeguard);
    const name = this.rules.namesSafeguards.has(kind) ? `${kind} ${safeguard ?? ''}` : `${kind} `;
    return this.obtained.has(name) ? 'holds' : this.file.state(kind, safeguard);
  }

  isAgainst(kind: string): boolean {
    return !this.obtained.has(`${kind} `) && this.file.isAgainst(kind);
  }
}

interface Base {
  readonly facts: Readonly<Record<string, unknown>>;
  readonly file: EvidenceOnFile;
  readonly fileOfToday: EvidenceOnFile;
}
const bases = new WeakMap<ReviewedCase, Base>();

/** What every supposition about a case begins with, made once: facts of all who travel, and the file with and without a travel window set. */
function baseOf(of: ReviewedCase): Base {
  const known = bases.get(of);
  if (known !== undefined) return known;
  const { review, destination, rulebook, today } = of;
  const base: Base = {
    facts: factsAsRead(review),
    file: evidenceOf(review, destination, rulebook, today),
    fileOfToday: evidenceOf({ ...review, travelWindow: { earliest: today, latest: today } }, destination, rulebook, today),
  };
  bases.set(of, base);
  return base;
}

/** The case with the steps of a way taken and turned out well. */
export function suppose(of: ReviewedCase, way: Way): SupposedCase {
  const { review, destination, rulebook } = of;
  const base = baseOf(of);
  const facts: Record<string, unknown> = { ...base.facts };
  const completed = { ...destination.flags };
  const dimensions = { ...destination.dimensions };
  const obtained = new Set<string>();
  const confirmed = new Set<string>();
  let windowSet = false;
  for (const step of way) {
    switch (step.kind) {
      case 'obtain':
        obtained.add(`${step.evidence} ${step.names ?? ''}`);
        break;
      case 'establish':
      case 'await':
        facts[step.fact] = exampleOf(step.helpful);
        break;
      case 'confirm-support':
        confirmed.add(groupKey(step.services));
        break;
      case 'complete-profile':
        if (step.entry in dimensions) dimensions[step.entry] = 'low';
        else completed[step.entry] = 'no';
        break;
      case 'set-travel-window':
        windowSet = true;
        break;
      default:
        step satisfies never;
    }
  }
  const windowKnown = windowSet || review.travelWindow !== null;
  const evidence = new WithObtained(windowSet ? base.fileOfToday : base.file, obtained, rulebook.evidence, windowKnown);
  const flags = flagsTogether(completed, rulebook.content.destination);
  // Facts are those of all who travel already.
  const readings = readingsOf({ ...review, facts: facts, persons: [] }, { ...destination, flags, dimensions }, rulebook, evidence);
  return { reading: readings('record', false), pending: readings('pending', false), windowKnown, confirmed };
}

/** Whether a safeguard neither stands nor waits for anything in that case. */
export function isClosed({ applies, met }: CompiledSafeguard, { reading, windowKnown, confirmed }: SupposedCase): boolean {
  if (!holds(applies, reading)) return true;
  const result = resolve(met, reading);
  if ('holds' in result) return result.holds;
  return result.needs.some((needs) =>
    needs.every((services) =>
      services[0]?.startsWith('r.') === true ? windowKnown && confirmed.has('') : confirmed.has(groupKey(services)),
    ),
  );
}

/** The way with only those values of each fact that do close the safeguards: what helps one condition may open another. */
function* narrowed(way: Way, closes: (way: Way) => boolean): InParts<Way> {
  let steps: readonly Step[] = way;
  for (const [index, step] of way.entries()) {
    if ((step.kind !== 'establish' && step.kind !== 'await') || step.helpful === 'any' || 'atMost' in step.helpful) continue;
    if (step.helpful.values.length === 1) continue;
    yield;
    const values = step.helpful.values.filter((value) => closes(steps.with(index, { ...step, helpful: { values: [value] } })));
    if (values.length > 0 && values.length < step.helpful.values.length) steps = steps.with(index, { ...step, helpful: { values } });
  }
  return steps;
}

/**
 * The way as far as it is needed: without steps that the safeguards close without, and with values that all close them. null: they do
 * not close with all of it.
 */
export function* pruned(of: ReviewedCase, safeguards: readonly CompiledSafeguard[], way: Way): InParts<Way | null> {
  const closes = (steps: Way): boolean => {
    const supposed = suppose(of, steps);
    return safeguards.every((safeguard) => isClosed(safeguard, supposed));
  };
  let kept = yield* narrowed(way, closes);
  if (!closes(kept)) return null;
  for (const step of kept) {
    yield;
    const without = kept.filter((other) => other !== step);
    if (closes(without)) kept = without;
  }
  // Without a step that was not needed for the first value, others may no longer do.
  return wayOf(yield* narrowed(kept, closes));
}
