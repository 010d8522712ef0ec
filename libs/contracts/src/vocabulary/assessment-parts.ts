const FINDING_FIELDS = ['reported', 'credibility', 'reasons', 'reply', 'onReturn', 'searched'] as const;

/** The kinds of part in their order on the form, each with its fields. */
export const PART_FIELDS = {
  account: ['interviewedOn', 'language', 'interpreter', 'history', 'fears', 'wishes'],
  finding: FINDING_FIELDS,
  health: FINDING_FIELDS,
  disclosures: FINDING_FIELDS,
  protection: ['reasons', 'searched'],
  relocation: ['place', 'reach', 'livelihood'],
  child: ['risks', 'cutting'],
  conclusion: ['realRisk', 'reasons'],
} as const;
