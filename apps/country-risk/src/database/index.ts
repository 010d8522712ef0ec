import { AUDIT_SQL } from '@safeguard/audit';
import { MESSAGING_SQL } from '@safeguard/messaging';
import { ACCESS_SQL, IDEMPOTENCY_SQL, readSchema } from '@safeguard/persistence';
import type { Schema } from '@safeguard/persistence';

export const SCHEMA: Schema = readSchema({
  folder: new URL('./', import.meta.url),
  libraries: [ACCESS_SQL, AUDIT_SQL, IDEMPOTENCY_SQL, MESSAGING_SQL],
  roles: ['country_risk_app'],
});
