import type { Command } from 'commander';
import { findInstallation, locateInstallation } from '../installation.js';
import { withServers } from '../servers.js';

const WAIT_MS = 60_000;

async function resendThrough(url: string): Promise<void> {
  const { requestResend } = await import('@safeguard/messaging');
  const silent = await requestResend(url, WAIT_MS).catch((cause: unknown) => {
    throw new Error(
      `The broker at ${new URL(url).host} failed: ${(cause as Error).message}. Check that it runs, and that AMQP_URL names its main account.`,
    );
  });
  if (silent.length > 0) throw new Error(`No response from ${silent.join(', ')}. A stopped service resends its messages when it starts.`);
  console.log('Every service is sending its recent messages again. Those that were already handled are ignored.');
}

/** Resends messages through the broker. Needs no data folder if AMQP_URL is set, as in the provisioning container. */
async function resend(): Promise<void> {
  const { AMQP_URL } = locateInstallation().settings;
  if (AMQP_URL) return resendThrough(AMQP_URL);
  return withServers(findInstallation(), async (servers) => {
    if (!servers.running) throw new Error('The installation is stopped. Start it, and repeat this command.');
    await resendThrough(await servers.amqpUrl());
  });
}

export function addResendCommand(program: Command): void {
  program.command('resend').description('send recent messages again, after the broker has lost some').action(resend);
}
