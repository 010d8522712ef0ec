import { addDays } from '@safeguard/contracts';
import { warning } from './finding.js';
import type { Finding } from './finding.js';

const NOTICE_DAYS = 90;
const PAGE = 'docs/operations/install.md#versions';

/**
 * Each program's release series with the last day of free fixes, oldest first. Earlier series count as unsupported, and later series as
 * supported. Sources: nodejs/Release (schedule.json), postgresql.org/support/versioning and rabbitmq.com/release-information.
 */
const PROGRAMS = {
  Node: {
    ends: [['26', '2029-04-30']],
    fix: 'Install a long-term support release of Node that is newer, and restart.',
  },
  PostgreSQL: {
    ends: [
      ['14', '2026-11-12'],
      ['15', '2027-11-11'],
      ['16', '2028-11-09'],
      ['17', '2029-11-08'],
    ],
    fix: 'Upgrade your server with pg_upgrade. For the bundled one, restore a backup to a newer server given in DATABASE_URL.',
  },
  RabbitMQ: {
    ends: [
      ['4.2', '2026-07-31'],
      ['4.3', '2026-11-30'],
    ],
    fix: 'Let the queues empty, stop, and set AMQP_URL to a server of the newest series.',
  },
} as const;

const compare = (one: string, other: string): number => one.localeCompare(other, 'en', { numeric: true });

/** Returns a warning if upstream support for this version has ended or ends within three months. */
export function endOfLife(program: keyof typeof PROGRAMS, version: string, today: string): Finding[] {
  const series = version.split('.', program === 'RabbitMQ' ? 2 : 1).join('.');
  const [listed, end] = PROGRAMS[program].ends.find(([each]) => compare(series, each) <= 0) ?? [];
  if (!/^\d/.test(series) || end === undefined || end > addDays(today, NOTICE_DAYS)) return [];
  const text = listed === series && end >= today ? `gets fixes from its makers only until ${end}` : 'no longer gets fixes from its makers';
  return [warning(`${program} ${version} ${text}.`, `${PROGRAMS[program].fix} See ${PAGE}.`)];
}
