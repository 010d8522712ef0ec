/** What personal data is read for; any other use is refused (docs/concepts/data-protection.md). Figures need none of it. */
export const PURPOSES = ['safeguard-review', 'support', 'arrival-and-follow-up', 'oversight', 'legal-claim'] as const;
export type Purpose = (typeof PURPOSES)[number];

/** Acts by which somebody learned who a person is or read their papers, and the person's own word on it. */
export const PERSONAL_ACTS = [
  'return.read-identity',
  'identity.emergency',
  'handover.read',
  'return.read-file',
  'document.read-copy',
  'person.export',
  'return.consent',
] as const;
export type PersonalAct = (typeof PERSONAL_ACTS)[number];
