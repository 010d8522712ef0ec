import type { Schema } from '@safeguard/persistence';
import type { DatabaseService } from '@safeguard/testing';
import { SCHEMA as COUNTRY_RISK } from '../../apps/country-risk/src/database/index.js';
import { SCHEMA as GATEWAY } from '../../apps/gateway/src/database/index.js';
import { SCHEMA as INTAKE } from '../../apps/intake/src/database/index.js';
import { SCHEMA as INTAKE_KEYS } from '../../apps/intake/src/database/keys/index.js';
import { SCHEMA as ISSUER } from '../../apps/issuer/src/database/index.js';
import { SCHEMA as NOTIFICATION } from '../../apps/notification/src/database/index.js';
import { SCHEMA as PARTNER } from '../../apps/reintegration-partner/src/database/index.js';

/** The seven databases, with the folder of each. */
export const SCHEMAS: readonly (readonly [DatabaseService, Schema, string])[] = [
  ['country-risk', COUNTRY_RISK, 'apps/country-risk/src/database'],
  ['gateway', GATEWAY, 'apps/gateway/src/database'],
  ['intake', INTAKE, 'apps/intake/src/database'],
  ['intake-keys', INTAKE_KEYS, 'apps/intake/src/database/keys'],
  ['issuer', ISSUER, 'apps/issuer/src/database'],
  ['notification', NOTIFICATION, 'apps/notification/src/database'],
  ['reintegration-partner', PARTNER, 'apps/reintegration-partner/src/database'],
];
