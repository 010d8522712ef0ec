import type { SafeguardEffect } from '@safeguard/contracts';
import type { RulebookContent, SafeguardRule, Weight } from '../rulebook/rulebook-content.js';

/** One rule said otherwise; what is left out stays as it is. */
export interface RuleChange {
  readonly code: string;
  /** Of a safeguard. */
  readonly applies?: string;
  readonly met?: string;
  readonly effect?: SafeguardEffect;
  /** Of a factor. */
  readonly condition?: string;
  readonly weight?: Weight;
}

/** A part that rules of this kind do not have. Passed over, it would seem to touch nobody. */
export function strayPart(change: RuleChange): string | undefined {
  const ofOthers: (keyof RuleChange)[] = change.code.startsWith('RF-') ? ['applies', 'met', 'effect'] : ['condition', 'weight'];
  return ofOthers.find((part) => change[part] !== undefined);
}

/** A rulebook in which one rule of the core is another; undefined when the core has no such rule. */
export function changeRule(content: RulebookContent, change: RuleChange): RulebookContent | undefined {
  const { code, applies, met, effect, condition, weight } = change;
  const isIt = (rule: { readonly code: string }): boolean => rule.code === code;
  if (![...content.safeguards, ...content.factors].some(isIt)) return undefined;
  const ofSafeguard = {
    ...(applies === undefined ? {} : { applies }),
    ...(met === undefined ? {} : { met }),
  };
  // A lift goes with its effect, as in an overlay.
  const withEffect = (rule: SafeguardRule): SafeguardRule =>
    effect === undefined || effect === rule.effect ? rule : { ...rule, effect, lift: 'none' };
  const ofFactor = { ...(condition === undefined ? {} : { condition }), ...(weight === undefined ? {} : { weight }) };
  return {
    ...content,
    safeguards: content.safeguards.map((rule) => (isIt(rule) ? { ...withEffect(rule), ...ofSafeguard } : rule)),
    factors: content.factors.map((rule) => (isIt(rule) ? { ...rule, ...ofFactor } : rule)),
  };
}
