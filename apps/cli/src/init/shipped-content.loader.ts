import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { languageOfState } from '@safeguard/contracts';
import { parse } from 'yaml';
import { REPOSITORY } from '#local/install.mjs';
import type { ShippedContent } from './shipped-content.js';

const shipped = (path: string): string => join(REPOSITORY, 'dist/apps', path);

/** Reads from the package's files what it has for a State. */
export function shippedContentOf(state: string, fileOf = shipped): ShippedContent {
  const mechanism = fileOf(`intake/mechanisms/${state}.yaml`);
  return {
    state,
    language: languageOfState(state),
    hasOverlay: existsSync(fileOf(`country-risk/rulebook/overlays/${state}/overlay.yaml`)),
    keeper: existsSync(mechanism) ? (parse(readFileSync(mechanism, 'utf8')) as { keeper: string }).keeper : undefined,
    hasRemedies: existsSync(fileOf(`intake/rules/remedies/${state}.yaml`)),
  };
}
