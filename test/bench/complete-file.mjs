/**
 * A complete file of a ready case (V-0 of apps/country-risk/rulebook/cases/worked.yaml) as an officer registers it: facts, evidence,
 * window, one person.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformFileSync } from '@swc/core';
import { REPOSITORY } from './system.mjs';

/** The baseline that a checkout's tests use; it is no part of the build. An earlier version refuses the facts of a later one. */
export function baselineOf(repository) {
  const { code } = transformFileSync(join(repository, 'libs/testing/src/baseline.ts'), {
    jsc: { target: 'es2023', parser: { syntax: 'typescript' } },
    module: { type: 'es6' },
  });
  const contracts = pathToFileURL(join(repository, 'dist/libs/contracts/src/index.js')).href;
  const source = code.replace(/from "[^"]*contracts[^"]*"/, `from ${JSON.stringify(contracts)}`);
  return import(`data:text/javascript,${encodeURIComponent(source)}`);
}

const OWN_BASELINE = await baselineOf(REPOSITORY);

const DAY_MS = 86_400_000;
const day = (offset) => new Date(Date.now() + offset * DAY_MS).toISOString().slice(0, 10);

/** Who issued a record and where its document lies: invented, and what makes a real file as large as it is. */
const provenance = ({ kind, issuerRole }, index) => ({
  issuer: {
    name: `Invented Issuer of ${kind}`,
    organisation: `Invented office of the ${issuerRole}`,
    registerNumber: `REG-2026-${String(1000 + index)}`,
  },
  document: `files/2026/return-0001/${kind.toLowerCase()}-signed.pdf`,
});

export function completeFile({ baselineEvidence, baselineFacts } = OWN_BASELINE) {
  return {
    facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq', 'en'], gender: 'feminine' }),
    persons: [{ role: 'principal', ageBand: '21-29' }],
    evidence: baselineEvidence(day(0)).map((record, index) => ({ ...record, ...provenance(record, index) })),
    travelWindow: { earliest: day(21), latest: day(23) },
  };
}
