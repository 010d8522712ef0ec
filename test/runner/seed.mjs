/** Property tests draw the same cases every time, a full run its own (global-setup.mjs says by which seed). */
import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.TEST_SEED) });
