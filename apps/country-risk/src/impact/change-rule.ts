import type { SafeguardEffect } from '@safeguard/contracts';
import type { RulebookContent, SafeguardRule, Weight } from '../rulebook/rulebook-content.js';

/** A change to one rule. Omitted parts stay as they are. */
export interface RuleChange {
  readonly code: string;
  /** Applies only to a safeguard. */
  readonly applies?: string;
  readonly met?: string;
  readonly effect?: SafeguardEffect;
  /** Applies only to a risk factor. */
  readonly condition?: string;
  readonly weight?: Weight;
}

/**
 * Returns a field of the change that this kind of rule does not have. Ignoring such a field would wrongly suggest that no return is
 * affected.
 */
export function inapplicablePart(change: RuleChange): string | undefined {
  const otherKindParts: (keyof RuleChange)[] = change.code.startsWith('RF-') ? ['applies', 'met', 'effect'] : ['condition', 'weight'];
  return otherKindParts.find((part) => change[part] !== undefined);
}

/** Returns the rulebook with one core rule changed, or undefined if the core has no such rule. */
export function changeRule(content: RulebookContent, change: RuleChange): RulebookContent | undefined {
  const { code, applies, met, effect, condition, weight } = change;
  const isTarget = (rule: { readonly code: string }): boolean => rule.code === code;
  if (![...content.safeguards, ...content.factors].some(isTarget)) return undefined;
  const ofSafeguard = {
    ...(applies === undefined ? {} : { applies }),
    ...(met === undefined ? {} : { met }),
  };
  // Changing the effect removes the waiver option, as in an overlay.
  const withEffect = (rule: SafeguardRule): SafeguardRule =>
    effect === undefined || effect === rule.effect ? rule : { ...rule, effect, lift: 'none' };
  const ofFactor = { ...(condition === undefined ? {} : { condition }), ...(weight === undefined ? {} : { weight }) };
  return {
    ...content,
    safeguards: content.safeguards.map((rule) => (isTarget(rule) ? { ...withEffect(rule), ...ofSafeguard } : rule)),
    factors: content.factors.map((rule) => (isTarget(rule) ? { ...rule, ...ofFactor } : rule)),
  };
}
