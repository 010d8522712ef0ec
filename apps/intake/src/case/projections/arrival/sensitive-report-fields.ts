/**
 * Fields that say who reported and what was found. Some readers of the case are not allowed to see them, and erasure removes them.
 * `unlink_case` lists them too.
 */
export const SENSITIVE_REPORT_FIELDS: readonly string[] = [
  'organisation',
  'safety',
  'retrafficking',
  'action',
  'somebodyMissing',
  'measures',
];
