import type { AlertCode, Severity } from '@safeguard/contracts';
import type { AudienceEntry } from '../routing/audience.js';

/** An alert as it is about to be stored. */
export interface AlertWrite {
  readonly alertId: string;
  readonly dedupeKey: string;
  readonly code: AlertCode;
  readonly severity: Severity;
  readonly caseRef: string | null;
  readonly country: string | null;
  readonly dueAt: string | null;
  readonly reasons: readonly string[];
  readonly audience: readonly AudienceEntry[];
  /** The case's authority, or null if there is none. */
  readonly authority: string | null;
  readonly tags: readonly string[];
  readonly raisedAt: string;
  /** The time of the latest of several consecutive raises. If a clearing is older than this, the alert continues as a new alert. */
  readonly stillAt: string;
  readonly acknowledgeBy: Date | null;
  /** The key by which similar alerts are grouped when many arrive at once (a storm). */
  readonly stormKey: string;
  /** Set for an alert that is raised again after it had been escalated. */
  readonly escalations?: number;
  readonly escalatedTo?: string;
}
