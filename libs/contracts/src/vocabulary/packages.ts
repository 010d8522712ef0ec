/** The parts of a file that a person can choose to send abroad (docs/concepts/transnational-referral.md). */
export const PACKAGE_PARTS = ['identity', 'status', 'needs', 'claims'] as const;
export type PackagePart = (typeof PACKAGE_PARTS)[number];
