export const SEVERITIES = ['info', 'warning', 'high', 'critical'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** The time allowed to acknowledge an alert, in the organisation's working days or in clock hours. */
export type AcknowledgeWithin = { readonly workingDays: number } | { readonly hours: number };

export interface AlertDeclaration {
  readonly trigger: string;
  /** The usual severity. The `critical` field applies when the cause makes the alert critical. */
  readonly severity: Severity;
  /** Roles (docs/concepts/data-protection.md), and escalation contacts that are not roles (authority-head, leg-contact). */
  readonly audience: readonly string[];
  readonly acknowledgeWithin: AcknowledgeWithin | null;
  readonly escalatesTo: string | null;
  readonly critical?: { readonly acknowledgeWithin: AcknowledgeWithin };
}
