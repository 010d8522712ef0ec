import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { paint } from '#local/runtime/progress.mjs';
import { findInstallation } from '../installation.js';
import { withServers } from '../servers.js';

const STATUS_LABELS = {
  ok: paint(32, 'ok     '),
  skipped: paint(2, 'skipped'),
  warning: paint(33, 'WARNING'),
  failed: paint(31, 'FAILED '),
};
const TOPIC_WIDTH = 13;

async function doctor(options: { token?: string }): Promise<void> {
  const installation = findInstallation();
  const token = options.token === undefined ? undefined : readFileSync(options.token === '-' ? 0 : options.token, 'utf8').trim();
  // Copy the settings into the environment, where libraries look for the proxy settings.
  Object.assign(process.env, installation.settings);
  const [{ runCheck: examine, TOPICS }, { useOutgoingProxy }, { Logger }] = await Promise.all([
    import('./doctor.service.js'),
    import('@safeguard/platform'),
    import('@nestjs/common'),
  ]);
  Logger.overrideLogger(false);
  await useOutgoingProxy();
  const counts = { failed: 0, warning: 0 };
  await withServers(installation, async (servers) => {
    console.log(`Checking ${installation.layout.root} (${servers.running ? 'running' : 'stopped'})\n`);
    for (const topic of TOPICS)
      for (const finding of await examine(topic, { ...installation, servers, token, now: new Date() })) {
        console.log(`${STATUS_LABELS[finding.status]}  ${topic.padEnd(TOPIC_WIDTH)} ${finding.text}`);
        if (!('fix' in finding)) continue;
        counts[finding.status] += 1;
        console.log(`${' '.repeat(TOPIC_WIDTH + 10)}Fix: ${finding.fix}`);
      }
  });
  const failures = counts.failed;
  if (counts.warning > 0) console.log(`\nWarnings: ${String(counts.warning)}.`);
  console.log(
    failures === 0 ? '\nNo problems found.' : `\nProblems: ${String(failures)}. Settings are in ${installation.layout.settingsFile}.`,
  );
  process.exitCode = failures === 0 ? 0 : 1;
}

export function addDoctorCommand(program: Command): void {
  program
    .command('doctor')
    .description('check the installation, and name the fix for each problem')
    .option('--token <file>', 'also check the claims of this access token ("-" reads standard input)')
    .action(doctor);
}
