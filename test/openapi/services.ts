import { loadConfig } from '@safeguard/platform';
import type { ServiceOptions } from '@safeguard/platform';
import { CountryRiskConfig } from '../../apps/country-risk/src/country-risk.config.js';
import { countryRiskOptions } from '../../apps/country-risk/src/country-risk.service-options.js';
import { GatewayConfig } from '../../apps/gateway/src/gateway.config.js';
import { gatewayOptions } from '../../apps/gateway/src/gateway.service-options.js';
import { IntakeConfig } from '../../apps/intake/src/intake.config.js';
import { intakeOptions } from '../../apps/intake/src/intake.service-options.js';
import { IssuerConfig } from '../../apps/issuer/src/issuer.config.js';
import { issuerOptions } from '../../apps/issuer/src/issuer.service-options.js';
import { NotificationConfig } from '../../apps/notification/src/notification.config.js';
import { notificationOptions } from '../../apps/notification/src/notification.service-options.js';
import { ReintegrationPartnerConfig } from '../../apps/reintegration-partner/src/reintegration-partner.config.js';
import { reintegrationPartnerOptions } from '../../apps/reintegration-partner/src/reintegration-partner.service-options.js';

const NOWHERE = 'http://127.0.0.1:1';
const DATABASE = 'postgres://nobody@127.0.0.1:1/nothing';

/** Placeholder addresses. Describing the services opens no connection. */
const ENV = {
  DATABASE_URL: DATABASE,
  INTAKE_PROJECTIONS_DATABASE_URL: DATABASE,
  INTAKE_WORKER_DATABASE_URL: DATABASE,
  INTAKE_KEYS_DATABASE_URL: DATABASE,
  INTAKE_PERSON_KEY_FILE: '/nowhere',
  AUDIT_KEY_FILE: '/nowhere',
  GATEWAY_SESSION_KEY_FILE: '/nowhere',
  GATEWAY_PUBLIC_URL: NOWHERE,
  AMQP_URL: 'amqp://127.0.0.1:1',
  OIDC_ISSUERS: JSON.stringify([{ issuer: NOWHERE, audience: 'safeguard' }]),
  ISSUER_URL: NOWHERE,
  ISSUER_KEY_FILE: '/nowhere',
  ISSUER_REDIRECT_URIS: NOWHERE,
  ISSUER_INTAKE_URL: NOWHERE,
  ISSUER_SMTP_URL: 'smtp://127.0.0.1:1',
  ISSUER_MAIL_FROM: 'nobody@localhost.localdomain',
  INTAKE_URL: NOWHERE,
  COUNTRY_RISK_URL: NOWHERE,
  REINTEGRATION_PARTNER_URL: NOWHERE,
  NOTIFICATION_URL: NOWHERE,
  NOTIFICATION_KEYS: 'n'.repeat(40),
  NOTIFICATION_SMTP_URL: 'smtp://127.0.0.1:1',
  NOTIFICATION_MAIL_FROM: 'nobody@localhost.localdomain',
};

/** Returns the options with which each service is started. */
export function services(): ServiceOptions[] {
  return [
    gatewayOptions(loadConfig(GatewayConfig, ENV)),
    intakeOptions(loadConfig(IntakeConfig, ENV)),
    countryRiskOptions(loadConfig(CountryRiskConfig, ENV)),
    reintegrationPartnerOptions(loadConfig(ReintegrationPartnerConfig, ENV)),
    notificationOptions(loadConfig(NotificationConfig, ENV)),
    issuerOptions(loadConfig(IssuerConfig, ENV)),
  ];
}
