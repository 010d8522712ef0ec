/** Property tests draw the same cases in every run. `npm run test:full` sets a new seed each time, and prints it. */
import * as fc from 'fast-check';

process.env.TEST_SEED ??= '11';
fc.configureGlobal({ seed: Number(process.env.TEST_SEED) });
