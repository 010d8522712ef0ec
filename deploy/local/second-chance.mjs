import { relative } from 'node:path';
import { REPOSITORY } from './install.mjs';

/** What shows that no return is approved with an open safeguard: one failure is one too many, whatever a second run says. */
const OF_THE_INVARIANT = /property|guard-|races|rights|\/security\/|\/model\//;
/** What shows that no message is lost or doubled, by file or by title: a loss seldom happens twice running. */
const OF_LOSS = /^libs\/messaging\/src\/(outbox|inbox)\.|kill -9|delivered again|wrong order/;
const AT_MOST_AGAIN = 3;

function isFinal({ name, assertionResults }) {
  const path = relative(REPOSITORY, name);
  // Where nothing passed, what the tests stand on did not come up, and nothing was there to be lost.
  const cameUp = assertionResults.some(({ status }) => status === 'passed');
  const showsLoss = assertionResults.some(({ status, fullName }) => status === 'failed' && OF_LOSS.test(`${path} ${fullName}`));
  return OF_THE_INVARIANT.test(path) || (cameUp && showsLoss);
}

/** Whether the files that failed, as jest reports them, may have done so only for want of time beside their neighbours. */
export const mayRunAgain = (failing) => failing.length > 0 && failing.length <= AT_MOST_AGAIN && !failing.some(isFinal);
