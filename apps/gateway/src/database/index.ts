import { AUDIT_SQL } from '@safeguard/audit';
import { ACCESS_SQL, readSchema } from '@safeguard/persistence';
import type { Schema } from '@safeguard/persistence';

export const SCHEMA: Schema = readSchema({
  folder: new URL('./', import.meta.url),
  libraries: [ACCESS_SQL, AUDIT_SQL],
  roles: ['gateway_app'],
});
