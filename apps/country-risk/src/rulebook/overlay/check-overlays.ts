import { compileCondition, RuleError } from '@safeguard/rules';
import { environmentOf } from '../compile-rulebook.js';
import type { Places } from '../compile-rulebook.js';
import type { RulebookContent, StrengthenedRule } from '../rulebook-content.js';

/**
 * The facts that intake infers when a review says that these safeguards do not apply. Its guards against family separation rely on them.
 */
const READ_AS_FACT: Readonly<Record<string, string>> = {
  'SG-27': 'no family was said to stay behind',
  'SG-31': 'the person is an adult',
};
const JOINED = [
  ['applies', 'alsoApplies'],
  ['met', 'alsoMet'],
] as const;
const ENDS_IN_COMMENT = /\/\/[^\n]*$/;

/**
 * Checks conditions that are joined as text, each in brackets. Neither condition may close its enclosing bracket or hide the closing
 * bracket in a comment.
 */
function checkJoined(by: StrengthenedRule, content: RulebookContent, state: string, places: Places): void {
  const core = content.safeguards.find(({ code }) => code === by.code);
  for (const [part, also] of JOINED) {
    if (by[also] === undefined) continue;
    const place = places(`${state} ${by.code} ${part}`);
    if ([core?.[part], by[also]].some((text) => ENDS_IN_COMMENT.test(String(text))))
      throw new RuleError(`neither ${also} nor the condition of the core that it joins may end in a comment`, place);
    compileCondition(String(by[also]), part, environmentOf(content), place);
  }
}

/**
 * Rejects overlays that appear stricter but are not, or that offer a waiver which cannot be granted. Checks only rulebook files, so that
 * stored rulebooks replay unchanged.
 */
export function checkOverlays(content: RulebookContent, places: Places): void {
  for (const [state, { adds = [], strengthens = [] }] of Object.entries(content.overlays ?? {})) {
    const lifted = adds.find(({ lift }) => lift === 'L1');
    if (lifted !== undefined) throw new RuleError('only safeguards of the core can be lifted (L1)', places(`${lifted.code} lift`));
    for (const by of strengthens) {
      const fact = READ_AS_FACT[by.code];
      if (fact !== undefined && by.alsoApplies !== undefined) {
        const reason = `that it does not apply tells the guards of a family that ${fact}; add a safeguard of the State instead`;
        throw new RuleError(reason, places(`${state} ${by.code} applies`));
      }
      checkJoined(by, content, state, places);
    }
  }
}
