/** How a referral for protection ends after a refusal. `toleration` is a suspension of removal without a residence permit. */
export const PROTECTION_OUTCOMES = ['asylum-claim', 'residence-permit', 'toleration', 'none'] as const;
export type ProtectionOutcome = (typeof PROTECTION_OUTCOMES)[number];
