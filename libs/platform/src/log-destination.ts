import { fstatSync, writeSync } from 'node:fs';
import type { DestinationStream } from 'pino';
import { Counter } from 'prom-client';
import { metrics } from './metrics.js';

const STDOUT = 1;

const lostLines = new Counter({
  name: 'log_lines_lost_total',
  help: 'Lines of the log that could not be written, as on a full disk.',
  registers: [metrics],
});

const FILE: DestinationStream = {
  write(line) {
    try {
      writeSync(STDOUT, line);
    } catch {
      lostLines.inc();
    }
  },
};

/**
 * Returns the log destination. If standard output is a file, a line that does not fit on the disk is counted and dropped. Pino's default
 * destination would retry for ever and block the service, so only pipes use it (undefined). A full disk must not keep anybody from stopping
 * a return.
 */
export const logDestination = (): DestinationStream | undefined => (fstatSync(STDOUT).isFile() ? FILE : undefined);
