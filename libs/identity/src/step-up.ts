import { Problem } from '@safeguard/platform';
import type { Caller } from './caller.js';
import type { StepUpRule } from './claim-rules.js';
import { isFreshAct } from './policy.js';
import type { Act } from './policy.js';

const CLOCK_TOLERANCE_S = 5;

/** Returns the seconds for which the caller's sign-in stays recent and strong enough. Returns 0 if it is not, or if that is unknown. */
export function freshForSeconds(caller: Caller, rule: StepUpRule, now: Date): number {
  const { authenticatedAt, acr } = caller;
  if (authenticatedAt === undefined) return 0;
  const age = now.getTime() / 1000 - authenticatedAt;
  // A sign-in time in the future is invalid.
  if (age < -CLOCK_TOLERANCE_S) return 0;
  if (rule.acrValues !== undefined && !rule.acrValues.some((value) => acr?.includes(value))) return 0;
  return Math.max(0, Math.ceil(rule.maxAgeSeconds - age));
}

/** Throws a challenge (RFC 9470) that tells the client how recently and how strongly its user must sign in. */
export function refuseUnlessFresh(caller: Caller, act: Act, rule: StepUpRule, now: Date): void {
  if (!isFreshAct(act) || freshForSeconds(caller, rule, now) > 0) return;
  const acr = rule.acrValues === undefined ? '' : `, acr_values="${rule.acrValues.join(' ')}"`;
  throw new Problem('insufficient-user-authentication', 401, 'This action requires a recent sign-in. Sign in again.', {
    act,
    maxAgeSeconds: rule.maxAgeSeconds,
    ...(rule.acrValues === undefined ? {} : { acrValues: rule.acrValues }),
  }).withHeaders({
    'www-authenticate': `Bearer realm="safeguard", error="insufficient_user_authentication", error_description="A more recent or stronger sign-in is needed", max_age="${String(rule.maxAgeSeconds)}"${acr}`,
  });
}
