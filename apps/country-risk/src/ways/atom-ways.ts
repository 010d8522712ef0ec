import { addDays, FACTS } from '@safeguard/contracts';
import type { EvidenceKind, FactDeclaration, FactName } from '@safeguard/contracts';
import type { Atom, EvidenceState, Reading } from '@safeguard/rules';
import { environmentOf } from '../rulebook/compile-rulebook.js';
import type { CompiledSafeguard, Rulebook } from '../rulebook/compile-rulebook.js';
import type { ReviewedCase, SupposedCase } from './supposed-case.js';
import { wayOf } from './step.js';
import type { Helpful, Step, Way } from './step.js';

/** For whom ways are looked for. */
export interface Asking {
  readonly of: ReviewedCase;
  readonly safeguard: CompiledSafeguard;
  readonly at: SupposedCase;
}

/** Ways to make an atom reassure; `[[]]` where it does, `[]` where nothing can. `wanted`: the truth that reassures. */
export function atomWays(atom: Atom, wanted: boolean, asking: Asking): readonly Way[] {
  if (atom.kind === 'service') return [[{ kind: 'confirm-support', services: atom.group ?? [] }]];
  if (atom.kind === 'deferred') return [withWindow([{ kind: 'confirm-support', services: [] }], asking)];
  if (atom.test(asking.at.reading) === wanted) return [[]];
  switch (atom.kind) {
    case 'evidence':
      return evidenceWays(atom, asking);
    case 'finding':
      return atom.test(asking.at.pending) === wanted ? [obtaining(atom.subject, asking)] : [];
    case 'fact':
      return factWays(atom, wanted, asking);
    case 'flag':
      return (asking.at.reading.flags[atom.subject] ?? 'unknown') === 'unknown'
        ? [[{ kind: 'complete-profile', entry: atom.subject }]]
        : [];
    case 'level':
      return levelWays(atom, asking.at.reading);
    default:
      return atom.kind satisfies never;
  }
}

/** Nothing is confirmed for, and no travel plan made for, a day that nobody knows (F-DT-04). */
const withWindow = (steps: readonly Step[], { at }: Asking): Way =>
  wayOf(at.windowKnown ? steps : [...steps, { kind: 'set-travel-window' }]);

/** A level of the destination that nobody knows is completed; one that is known, or that follows from the person, is no step. */
function levelWays({ subject }: Atom, reading: Reading): readonly Way[] {
  const isUnknown = subject.startsWith('c.') && (reading.level(subject) ?? 'unknown') === 'unknown';
  return isUnknown ? [[{ kind: 'complete-profile', entry: subject.slice(2) }]] : [];
}

/**
 * A finding against is no missing paper: it is answered only where the fact that it sets waits for an act
 * (docs/concepts/risk-review.md#safeguards).
 */
function evidenceWays(atom: Atom, asking: Asking): readonly Way[] {
  const { safeguard, at } = asking;
  const isFinding = at.reading.evidence.state(atom.subject, safeguard.code) === 'adverse';
  return isFinding && !atom.test(at.pending) ? [] : [obtaining(atom.subject, asking)];
}

function obtaining(kind: string, asking: Asking): Way {
  const { namesSafeguards, boundToWindow } = asking.of.rulebook.evidence;
  const step: Step = {
    ...{ kind: 'obtain', evidence: kind as EvidenceKind },
    ...(namesSafeguards.has(kind) ? { names: asking.safeguard.code } : {}),
    ...notBefore(kind, asking),
  };
  return boundToWindow.has(kind) ? withWindow([step], asking) : [step];
}

function notBefore(kind: string, { of: { review, rulebook, today } }: Asking): { readonly notBefore?: string } {
  const days = rulebook.evidence.validDays[kind];
  if (days == null || review.travelWindow === null) return {};
  const first = addDays(review.travelWindow.latest, -days);
  return first > today ? { notBefore: first } : {};
}

const everything = (state: EvidenceState) => ({ state: () => state, isAgainst: () => state === 'adverse' });

/** How an atom reads a value of its fact, with and without the papers behind it. */
function truthOf(atom: Atom, value: unknown, state: EvidenceState, reading: Reading): boolean {
  return atom.test({ ...reading, facts: { [atom.subject]: value }, evidence: everything(state) });
}

/** Values that reassure: those that need their evidence, and those that are believed without. */
function helpfulValues(atom: Atom, wanted: boolean, { at }: Asking): readonly { readonly helpful: Helpful; readonly gated: boolean }[] {
  const declared = FACTS[atom.subject as FactName] as FactDeclaration;
  const reassures = (value: unknown, state: EvidenceState): boolean => truthOf(atom, value, state, at.reading) === wanted;
  switch (declared.kind) {
    case 'tri':
    case 'enum': {
      const all = declared.kind === 'tri' ? ['yes', 'no'] : declared.values;
      const values = all.filter((value) => reassures(value, 'holds'));
      const free = values.filter((value) => reassures(value, 'missing'));
      const gated = values.filter((value) => !free.includes(value));
      return [
        ...(free.length > 0 ? [{ helpful: { values: free }, gated: false }] : []),
        ...(gated.length > 0 ? [{ helpful: { values: gated }, gated: true }] : []),
      ];
    }
    case 'integer': {
      const atMost = Number(atom.values?.[0]);
      return reassures(atMost, 'holds') ? [{ helpful: { atMost }, gated: !reassures(atMost, 'missing') }] : [];
    }
    case 'country':
    case 'region':
      return reassures('ZZ-ZZ', 'holds') ? [{ helpful: 'any', gated: !reassures('ZZ-ZZ', 'missing') }] : [];
    // What a person need not say is never asked for.
    case 'disclosure':
    default:
      return [];
  }
}

const gates = new WeakMap<Rulebook, ReturnType<typeof environmentOf>>();

/** The papers without which a reassuring value reads unknown; null where a finding stands against them. */
function gateWay(atom: Atom, asking: Asking): Way | null {
  let environment = gates.get(asking.of.rulebook);
  if (environment === undefined) gates.set(asking.of.rulebook, (environment = environmentOf(asking.of.rulebook.content)));
  const kind = environment.gates[atom.subject]?.evidence;
  if (kind === undefined) return [];
  const state = asking.at.reading.evidence.state(kind, asking.safeguard.code);
  if (state === 'holds' || (state === 'stated' && asking.safeguard.effect !== 'absolute-bar')) return [];
  if (state !== 'adverse') return obtaining(kind, asking);
  const isAnswerable = environment.pending[atom.subject]?.includes((asking.at.reading.facts as Record<string, string>)[atom.subject] ?? '');
  return isAnswerable === true ? obtaining(kind, asking) : null;
}

/** `wanted` is not what the atom reads now: its fact is unknown, not backed, waits for an act, or is what it is. */
function factWays(atom: Atom, wanted: boolean, asking: Asking): readonly Way[] {
  const { at } = asking;
  const fact = atom.subject as FactName;
  const value = (at.reading.facts as Record<string, unknown>)[fact];
  const gate = gateWay(atom, asking);
  if (value !== undefined && value !== 'unknown' && truthOf(atom, value, 'holds', at.reading) === wanted)
    return gate === null ? [] : [gate];
  const isUnknown = value === undefined || value === 'unknown';
  const isAwaited = !isUnknown && atom.test(at.pending) === wanted;
  if (!isUnknown && !isAwaited) return [];
  return helpfulValues(atom, wanted, asking).flatMap(({ helpful, gated }) => {
    const step: Step = isUnknown ? { kind: 'establish', fact, helpful } : { kind: 'await', fact, now: value as string, helpful };
    if (!gated) return [[step]];
    return gate === null ? [] : [wayOf([step, ...gate])];
  });
}
