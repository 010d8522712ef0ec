import { Refused } from './public-api.client.js';
import type { PublicApi } from './public-api.client.js';

interface Page<T> {
  readonly items: readonly T[];
}

export interface InventedReport {
  readonly observations: readonly Readonly<Record<'phase' | 'topic' | 'finding' | 'source' | 'note', string>>[];
  readonly summary: string;
  readonly recommendation: string;
}

export const MONITOR = 'mona.monitor';
const HOUR_MS = 3_600_000;

const CALM_DEPARTURE: InventedReport = {
  observations: [
    { phase: 'pick-up', topic: 'information', finding: 'met', source: 'seen', note: 'The route and the reception were explained.' },
    { phase: 'waiting', topic: 'interpreter', finding: 'not-met', source: 'seen', note: 'No interpreter could be reached at the airport.' },
    { phase: 'boarding', topic: 'property', finding: 'met', source: 'told', note: 'The person had all their luggage and medication.' },
  ],
  summary: 'The departure was calm. The person could not ask questions at the airport, because no interpreter was available.',
  recommendation: 'Keep an interpreter on call from pick-up until boarding, and give the escort the number.',
};

/** Loads an issued report with an unanswered recommendation, on an invented case that has departed. */
export class MissionsLoader {
  constructor(
    private readonly api: PublicApi,
    private readonly now: () => Date,
  ) {}

  /** Loads the mission, and is safe to repeat. Returns the API's reasons if it refused the mission. */
  async load(): Promise<string[]> {
    try {
      const { items } = await this.api.get<Page<{ caseRef: string }>>(MONITOR, '/api/returns?state=departed-outside&limit=100');
      // Uses the oldest case, because visitors may have added newer cases.
      const caseRef = items.at(-1)?.caseRef;
      const earlier = await this.api.get<Page<unknown>>(MONITOR, '/api/recommendations?limit=1');
      if (caseRef !== undefined && earlier.items.length === 0) await this.issue(caseRef, CALM_DEPARTURE);
      return [];
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return [error.message];
    }
  }

  /** Opens a mission on the case and issues its report. Returns the mission's id. */
  async issue(caseRef: string, report: InventedReport): Promise<string> {
    const { missionId } = await this.api.post<{ missionId: string }>(MONITOR, '/api/missions', { caseRef }, `${caseRef}-mission`);
    const path = `/api/missions/${missionId}`;
    const { observations } = await this.api.get<{ observations: readonly unknown[] }>(MONITOR, path);
    for (const [index, observation] of [...report.observations.entries()].slice(observations.length)) {
      const observedAt = new Date(this.now().getTime() - (report.observations.length - index) * HOUR_MS).toISOString();
      await this.api.post(MONITOR, `${path}/observations`, { ...observation, caseRef, observedAt }, `${missionId}-${String(index)}`);
    }
    await this.api.post(MONITOR, '/api/recommendations', { missionId, text: report.recommendation }, `${missionId}-recommendation`);
    await this.api.post(MONITOR, `${path}/report`, { summary: report.summary, issue: true }, `${missionId}-report`);
    return missionId;
  }
}
