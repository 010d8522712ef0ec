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
 * Where standard output is a file: a line that does not fit on the disk is counted and dropped. Pino's own destination, which is kept for
 * pipes (undefined), would try again without end and let the service do nothing else: nobody could stop a return for want of a log.
 */
export const logDestination = (): DestinationStream | undefined => (fstatSync(STDOUT).isFile() ? FILE : undefined);
