import type { FactDeclaration } from '@safeguard/contracts';

/** The evidence without which a stated value reads unknown (docs/development/rulebook.md#conditions, "Reassuring values need evidence"). */
export interface Gate {
  readonly evidence: string;
  /** Only these values need it; absent: every value that reassures. */
  readonly values?: readonly string[];
  /** Values that are no more than a statement, never an answer, while the record is not there: they read unknown in every reading. */
  readonly statementsOnly?: readonly string[];
}

/** What conditions may name. Declared by the caller: this library has no domain content of its own. */
export interface RuleEnvironment {
  readonly facts: Readonly<Record<string, FactDeclaration>>;
  readonly evidenceKinds: ReadonlySet<string>;
  readonly services: ReadonlySet<string>;
  /** Three-valued entries of the destination profile: `c.<name>`. */
  readonly flags: ReadonlySet<string>;
  /** Ordered scales, mildest first: `c.D1` … and `r.overall` …. `unknown` is at least everything. */
  readonly levels: ReadonlyMap<string, readonly string[]>;
  /** Booleans that are resolved elsewhere (`r.requiredServicesConfirmed`): they stay open in a partial evaluation. */
  readonly deferred: ReadonlySet<string>;
  /** Values that wait for somebody's act (docs/concepts/risk-review.md#safeguards). */
  readonly pending: Readonly<Record<string, readonly string[] | undefined>>;
  readonly gates: Readonly<Record<string, Gate | undefined>>;
  /** The fact that an adverse finding of a kind sets (docs/concepts/evidence.md): while the fact waits for an act, so does the finding. */
  readonly findings?: Readonly<Record<string, string | undefined>>;
  /** Named sub-conditions such as `own`, in CEL. */
  readonly definitions: Readonly<Record<string, string>>;
}

/**
 * What a condition is for, and so which readings it may use (docs/development/rulebook.md#conditions):
 * `applies` (also: when a service is required) must be true of everything unknown, `met` of nothing unknown; `factor` is three-valued.
 */
export type Purpose = 'applies' | 'met' | 'factor';

/** Gates as the fact vocabulary declares them. */
export function declaredGates(facts: Readonly<Record<string, FactDeclaration>>): Record<string, Gate> {
  return Object.fromEntries(
    Object.entries(facts).flatMap(([name, { evidence }]) => (evidence === undefined ? [] : [[name, { evidence }] as const])),
  );
}
