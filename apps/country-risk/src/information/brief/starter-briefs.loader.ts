import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { shippedRulebook } from '../../rulebook/load-rulebook.js';
import type { StarterBrief } from './starter-entries.js';

export function shippedBriefs(): StarterBrief[] {
  const folder = join(dirname(shippedRulebook()), 'briefs');
  return readdirSync(folder)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => parse(readFileSync(join(folder, name), 'utf8'), { schema: 'failsafe' }) as StarterBrief);
}
