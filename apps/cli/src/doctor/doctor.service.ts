import { reasonOf } from '../network.js';
import { checkAuthorityStates } from './authority-states.service.js';
import { BACKUP_FIX, checkBackupAge } from './backup-age.service.js';
import { checkCertificates } from './certificates.service.js';
import { checkCountryData } from './country-data.service.js';
import { failed } from './finding.js';
import type { Finding } from './finding.js';
import type { Check, CheckContext } from './check.service.js';
import { checkKeyFiles, checkWrappingKey } from './keys.service.js';
import { checkPartners } from './partners.service.js';
import { checkAlertRecipients } from './alert-recipients.service.js';
import { checkBroker, checkDatabase, checkMail, checkNode } from './servers.service.js';
import { checkSignIn, checkStaff } from './sign-in.service.js';

const PRIVATE_CA = 'For a private certificate authority, set NODE_EXTRA_CA_CERTS.';
const AFTER_DATABASE = 'Fix the database first, and start Return Safeguard once.';

/** The check for each topic, and the fix to show if the check itself cannot run. */
const CHECKS = {
  Node: [checkNode, 'Install a supported version of Node.'],
  Database: [checkDatabase, `Check that PostgreSQL runs, and the host, user and password in DATABASE_URL. ${PRIVATE_CA}`],
  Broker: [checkBroker, `Check that RabbitMQ runs, and the host, user, password and virtual host in AMQP_URL. ${PRIVATE_CA}`],
  Certificates: [checkCertificates, 'Give complete addresses in GATEWAY_PUBLIC_URL and ISSUER_URL.'],
  'Sign-in': [checkSignIn, 'Correct OIDC_ISSUERS (docs/operations/sign-in.md).'],
  Staff: [checkStaff, `Check that ISSUER_STAFF is valid JSON. ${AFTER_DATABASE}`],
  Mail: [checkMail, `Check the host, port, user and password in NOTIFICATION_SMTP_URL. ${PRIVATE_CA}`],
  Alerts: [checkAlertRecipients, AFTER_DATABASE],
  Partners: [checkPartners, AFTER_DATABASE],
  Keys: [checkKeyFiles, 'Run this command as the owner of the data folder.'],
  'Key store': [checkWrappingKey, 'Restore intake-person.key from your keys archive, unless the database check failed too.'],
  Authorities: [checkAuthorityStates, `Check that COUNTRY_RISK_AUTHORITY_STATES is valid JSON. ${AFTER_DATABASE}`],
  'Country data': [checkCountryData, AFTER_DATABASE],
  Backup: [checkBackupAge, BACKUP_FIX],
} as const satisfies Record<string, readonly [Check, string]>;

export type Topic = keyof typeof CHECKS;
export const TOPICS = Object.keys(CHECKS) as Topic[];

/** Never throws. A check that cannot run is reported as failed. */
export async function runCheck(topic: Topic, context: CheckContext): Promise<readonly Finding[]> {
  const [check, fix] = CHECKS[topic];
  try {
    return await check(context);
  } catch (error) {
    return [failed(`${reasonOf(error)}.`, fix)];
  }
}
