import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { compileCondition, decide } from '@safeguard/rules';
import type { Reading, RuleEnvironment } from '@safeguard/rules';
import { parse } from 'yaml';
import { shippedRulebook } from '../../rulebook/load-rulebook.js';

/**
 * Returns the services required for a reading of a case. The data belongs to reintegration-partner, and is read here only to complete the
 * worked examples.
 */
export type ServiceNeed = (reading: Reading) => string[];

/** Reads the catalogue that ships with the project (docs/reference/generated/codes.md#services). */
export function loadServiceNeed(environment: RuleEnvironment): ServiceNeed {
  const file = join(dirname(dirname(shippedRulebook())), 'reintegration-partner/catalogue/services.yaml');
  if (!existsSync(file)) throw new Error(`no service catalogue at ${file}`);
  const { services } = parse(readFileSync(file, 'utf8')) as { services: Record<string, { requiredWhen: string }> };
  const rules = Object.entries(services).map(([code, { requiredWhen }]) => ({
    code,
    condition: compileCondition(requiredWhen, 'applies', environment, { file, line: 0, rule: code }),
  }));
  return (reading) => rules.filter(({ condition }) => decide(condition, reading).holds).map(({ code }) => code);
}
