import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { compileRulebook } from '../src/rulebook/compile-rulebook.js';
import type { Rulebook } from '../src/rulebook/compile-rulebook.js';

/** The rulebook of release 0.2.0, as that release stored it. */
export const releasedRulebook = (): Rulebook =>
  compileRulebook(JSON.parse(gunzipSync(readFileSync(new URL('rulebook-0.2.0.json.gz', import.meta.url))).toString()));
