import type { AlertCode, Severity } from '@safeguard/contracts';
import type { AudienceEntry } from './audience.js';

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
  /** Of the case; null where it is nobody's. */
  readonly authority: string | null;
  readonly tags: readonly string[];
  readonly raisedAt: string;
  /** Of several raises in a row the latest: after a clearing that is older it goes on as a new alert. */
  readonly stillAt: string;
  readonly acknowledgeBy: Date | null;
  /** What makes alerts one kind, of which many become a storm. */
  readonly stormKey: string;
  /** Of one that is raised anew after it had gone up. */
  readonly escalations?: number;
  readonly escalatedTo?: string;
}
