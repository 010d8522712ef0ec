import { existsSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { instantOf } from '@safeguard/contracts';
import { sampleTimeline } from '../identification/sample-timeline.js';
import { loadTranslations } from '../printouts/translations.loader.js';
import { loadRecipients } from '../transnational/recipients.loader.js';
import { FaultyFile, shippedFile } from './checked-yaml.js';
import type { Circumstances } from './duration.js';
import { loadInstallation, loadMechanism } from './installation.loader.js';
import type { BoundMechanism } from './mechanism.js';

const SAMPLE_MINUTE = 10 * 60;

/** Loads everything that intake reads from the folder when it starts. */
async function mechanismsInFolder(folder: string): Promise<readonly BoundMechanism[]> {
  const { mechanisms } = await loadInstallation(folder);
  await loadRecipients(folder);
  await loadTranslations(folder);
  return mechanisms;
}

async function mechanismsAt(path: string): Promise<readonly BoundMechanism[]> {
  if (!existsSync(path)) {
    const shipped = /^\w+$/.test(path) ? fileURLToPath(shippedFile(`${path}.yaml`)) : path;
    if (existsSync(shipped)) return [await loadMechanism(shipped)];
    throw new FaultyFile(`${path} does not exist. Name a mechanism file, a referral folder or a shipped mechanism.`);
  }
  if (statSync(path).isDirectory()) return mechanismsInFolder(path);
  return basename(path) === 'installation.yaml' ? mechanismsInFolder(dirname(path)) : [await loadMechanism(path)];
}

/**
 * Returns a report on a mechanism file or a referral folder, with a sample referral on `day`. Throws any error that would prevent intake
 * from starting.
 */
export async function checkMechanism(path: string, day: string, person: Circumstances): Promise<string> {
  const reports = (await mechanismsAt(path)).map((mechanism) => {
    const { timeZone, holidays } = mechanism.calendar;
    return [
      `${mechanism.title} (${mechanism.id}): no faults.`,
      `Sample timeline in ${timeZone}, with ${String(holidays.length)} holidays. Each step is positive at its deadline, or else as early as it can be.`,
      '',
      ...sampleTimeline(mechanism, { ...person, referredAt: instantOf({ day, minute: SAMPLE_MINUTE }, timeZone) }),
    ].join('\n');
  });
  return reports.join('\n\n');
}
