import type { FreshSystem } from '../fresh-system.mjs';
import { addListEntries } from './growing-lists.js';
import { approve, lengthen, retractApproval } from './long-cases.js';
import type { LongCases } from './long-cases.js';
import { writeNewCases } from './new-cases.js';
import { QUIET_COUNTRY } from './office-records.js';
import { draftInterview, fileInterview, signOwnRequest } from './own-request.js';
import { exchangeByAccount, exchangeByLink, finishByLink } from './partner-exchanges.js';
import { isExport } from './ranking.js';
import { findReads } from './reads.js';
import type { Given, Read } from './reads.js';
import { timeSignIn } from './sign-in.js';
import { timed, TimedApi } from './timed-api.js';
import type { Timings } from './timed-api.js';

const EXPORT_ROUNDS = 3;

function givenValues(api: TimedApi, caseRefs: readonly string[]): Given['values'] {
  const lastYear = String(new Date().getUTCFullYear() - 1);
  const [user, other] = [[api.userIdOf('olga.officer')], [api.userIdOf('omar.officer')]];
  return {
    ...{ caseRef: caseRefs, user, one: user, other, userId: [api.userIdOf('rita.representative')], language: ['en'] },
    ...{ year: [lastYear], quarter: [`${lastYear}-Q1`], code: ['NG', QUIET_COUNTRY, 'SG-01'] },
    country: ['AL'],
    topic: ['shelters'],
    paper: ['processing-record'],
    // The audit log's first entry.
    ...{ from: ['1'], path: ['0/000.p/1'] },
  };
}

/** The number of cases that one round of `timeWrites` registers. */
export const CASES_PER_ROUND = 9;

async function writeExchanges(system: FreshSystem, timings: Timings): Promise<void> {
  const api = new TimedApi(system, timings);
  await signOwnRequest(new TimedApi(system, timings, ' (own request)'));
  await fileInterview(api, await draftInterview(api, system));
  await exchangeByAccount(api);
  await finishByLink(api, await exchangeByLink(api, system));
  await addListEntries(api, system);
}

/** Times the writes, which lengthen the long cases once in each round. The revised case ends approved. Returns some new cases. */
export async function timeWrites(system: FreshSystem, long: LongCases, rounds: number, timings: Timings): Promise<string[]> {
  let caseRefs: string[] = [];
  for (let round = 0; round < rounds; round += 1) {
    caseRefs = await writeNewCases(new TimedApi(system, timings));
    await writeExchanges(system, timings);
    const api = new TimedApi(system, timings, ' (long case)');
    if (round > 0) await retractApproval(api, long);
    await lengthen(api, long);
    await approve(api, long);
  }
  return caseRefs;
}

export function readsOf(system: FreshSystem, caseRefs: readonly string[], paths: readonly string[]): ReturnType<typeof findReads> {
  const api = new TimedApi(system, new Map());
  return findReads(api, { values: givenValues(api, caseRefs), paths });
}

/** Takes the operations in turns, so that a busy moment does not fall on all calls of one. The first round only warms up. */
export async function timeReads(system: FreshSystem, reads: readonly Read[], rounds: number, timings: Timings): Promise<void> {
  for (let round = 0; round <= rounds; round += 1) {
    const api = new TimedApi(system, timings);
    const kept: Timings = round === 0 ? new Map() : timings;
    await timeSignIn(system.address, kept);
    for (const user of new Set(reads.map((read) => read.user))) await api.bearer(user);
    for (const { name, user, path } of reads.filter((read) => round <= EXPORT_ROUNDS || !isExport(read.name)))
      await timed(kept, name, () => api.read(user, path));
  }
}
