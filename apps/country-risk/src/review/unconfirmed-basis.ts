import type { Facts } from '@safeguard/contracts';
import { holdsBy } from '@safeguard/rules';
import type { Condition, Decision } from '@safeguard/rules';

/** The facts from which the rulebook reads whether a return is voluntary. */
const BASIS_FACTS: readonly string[] = ['returnBasis', 'coercionSigns'];

/**
 * Checks whether a safeguard applies only because a return counts as forced until consent and counselling confirm that it is voluntary.
 * @param applies The safeguard's condition, and `decision` its result in this review.
 */
export function awaitsBasis(facts: Facts, applies: Condition, decision: Decision): boolean {
  if (!decision.holds || facts.returnBasis === 'forced' || facts.coercionSigns === 'yes' || facts.consentStatus === 'refused') return false;
  const others = decision.because.filter(({ helper, subject }) => helper !== 'not is' || !BASIS_FACTS.includes(subject));
  return !holdsBy(applies, (atom) => others.includes(atom));
}
