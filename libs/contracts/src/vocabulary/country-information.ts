/** The topics under which country information is briefed, searched and cited. */
export const COUNTRY_TOPICS = [
  'traffickers',
  're-trafficking',
  'debt',
  'family',
  'protection',
  'shelters',
  'relocation',
  'prosecution',
  'children',
  'health',
] as const;
export type CountryTopic = (typeof COUNTRY_TOPICS)[number];

/** A report is current until a newer edition replaces it or it is withdrawn. */
export const REPORT_STATUSES = ['current', 'replaced', 'withdrawn'] as const;
export type ReportStatus = (typeof REPORT_STATUSES)[number];
