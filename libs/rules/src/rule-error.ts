/** Where a rule is written. Every rule error names it. */
export interface RulePlace {
  readonly file: string;
  /** 1-based line of the condition in that file. */
  readonly line: number;
  /** SG-xx, RF-xx, SV-xx or the name of a definition, with the part: `SG-03 met`. */
  readonly rule: string;
}

/** Thrown for an invalid rule. Nothing that contains the rule loads. */
export class RuleError extends Error {
  constructor(
    readonly reason: string,
    readonly place: RulePlace,
  ) {
    super(`${place.file}:${String(place.line)} ${place.rule}: ${reason}`);
    this.name = 'RuleError';
  }
}
