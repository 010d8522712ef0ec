import { dayFrom } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import { posted, responseTo } from './fixture-responses.js';

const MONITOR = 'mona.monitor';

/** A monitoring mission with observations, an issued report, an addendum and a recommendation that has a reply. */
export class FixtureMission {
  private missionId = '';

  constructor(private readonly system: TestSystem) {}

  async open(journeyId: string): Promise<void> {
    ({ missionId: this.missionId } = await posted(this.system, MONITOR, '/api/missions', { journeyId }));
  }

  /** Call it when the journey has ended. */
  async report(caseRef: string): Promise<void> {
    const { system, missionId } = this;
    const add = (path: string, body: object) => posted(system, MONITOR, `/api/missions/${missionId}/${path}`, body);
    const ago = (minutes: number) => new Date(system.clock.now().getTime() - minutes * 60_000).toISOString();
    await add('observations', {
      ...{ observedAt: ago(150), phase: 'waiting', topic: 'interpreter', finding: 'not-met', source: 'seen' },
      note: 'No interpreter could be reached at the airport.',
    });
    await add('observations', {
      ...{ observedAt: ago(130), caseRef, phase: 'boarding', topic: 'restraint', finding: 'not-met', source: 'seen' },
      ...{ note: 'An escort held the person’s arm on the stairs.', restraint: { kind: 'physical-hold', from: ago(135), until: ago(130) } },
    });
    const text = 'Keep an interpreter on call until boarding.';
    const { recommendationId } = await posted(system, MONITOR, '/api/recommendations', { missionId, text });
    await add('report', { summary: 'The person could not ask questions at the airport.', issue: true });
    await add('addenda', { text: 'The escort has since confirmed the times.' });
    await posted(system, 'sara.senior', `/api/recommendations/${recommendationId}/answers`, {
      ...{ answer: 'partly', reasons: 'Interpreters are available only by telephone.' },
      ...{ action: 'Give every escort the interpreters’ number.', actionDueOn: dayFrom(system, 30) },
    });
  }

  expected() {
    return responseTo(this.system, MONITOR, `/api/missions/${this.missionId}`);
  }
}
