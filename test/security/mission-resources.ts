import type { TestSystem } from '../e2e/test-system.js';
import type { Caller, Resources } from './resource.js';

const MONITOR = { sub: 'elsewhere.monitor', role: 'monitor', organisation: 'elsewhere' } as const;
const SENIOR = { sub: 'authority-north.senior-officer', role: 'senior-officer', organisation: 'authority-north' } as const;
const TEXT = 'Long enough to be a text that somebody wrote down.';

const isItsMonitor = ({ role, organisation }: Caller): boolean => role === 'monitor' && organisation === MONITOR.organisation;
const isEitherSide = (asker: Caller): boolean =>
  isItsMonitor(asker) || (asker.role !== 'monitor' && asker.organisation === 'authority-north');

/**
 * Creates an issued report on a journey of authority-north, with a row in every mission table. Its monitoring body is one whose accounts
 * the tests use.
 */
export async function missionResources(
  system: TestSystem,
  post: (path: string, body: object, asker: Caller) => Promise<Record<string, string>>,
  { journeyId, caseRef }: { readonly journeyId: string; readonly caseRef: string },
): Promise<Resources> {
  const { missionId = '' } = await post('/api/missions', { journeyId }, MONITOR);
  const observation = { observedAt: system.clock.now().toISOString(), phase: 'boarding', topic: 'force', finding: 'met', source: 'seen' };
  await post(`/api/missions/${missionId}/observations`, observation, MONITOR);
  const { observationId = '' } = await post(`/api/missions/${missionId}/observations`, { ...observation, caseRef }, MONITOR);
  const { recommendationId = '' } = await post('/api/recommendations', { missionId, text: TEXT }, MONITOR);
  await post(`/api/missions/${missionId}/report`, { summary: TEXT, issue: true }, MONITOR);
  const answer = { answer: 'rejected', reasons: TEXT };
  await post(`/api/recommendations/${recommendationId}/answers`, answer, SENIOR);
  const ofMandate = { authority: 'authority-north' };
  return [
    [/^POST \/api\/missions$/, { of: ofMandate, at: { missionId }, body: { journeyId } }],
    [/\/missions\/coming-journeys$/, { of: ofMandate, at: { journeyId } }],
    [/^GET \/api\/missions/, { of: isEitherSide, at: { missionId } }],
    [/\/missions\/\{missionId\}/, { of: isItsMonitor, at: { missionId, observationId }, body: observation }],
    [/^POST \/api\/recommendations$/, { of: isItsMonitor, at: { missionId }, body: { missionId } }],
    [/^GET \/api\/recommendations$|\/recommendations\/\{/, { of: isEitherSide, at: { recommendationId }, body: answer }],
  ];
}
