import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import { bodyOf, referralForm, WHY } from '../../apps/intake/test/referral-setup.js';
import { baselineCase, caseOf, dayFrom, registerCase } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';

/** The operator's files in INTAKE_REFERRAL_FOLDER. */
export const REFERRAL_SETTINGS = {
  'installation.yaml': `mechanisms:
  - id: gb
    use: GB
    bodies: { authority: authority-north }
referrers: { ngo-outreach: ngo }
`,
};

const IDENTITIES = {
  referred: { names: [{ given: 'Thảo', family: 'Vídụ' }], birthDate: '1996-02-11' },
  confirmed: { names: [{ given: 'Mirela', family: 'Trilluar' }], birthDate: '2000-09-23' },
};
const [IDENTIFIER, LAWYER] = ['ida.identifier', 'rita.representative'] as const;

/** One referral in each state, under the British mechanism. Its waiting periods need 30 days between `begin` and `finish`. */
export class FixtureReferrals {
  /** By state. */
  readonly ids: Record<string, string> = {};

  constructor(private readonly system: TestSystem) {}

  async begin(): Promise<void> {
    await this.refer('confirmed', { identity: IDENTITIES.confirmed, shareWithReturn: true });
    await this.refer('reasonable-grounds');
    for (const state of ['confirmed', 'reasonable-grounds']) await this.decide(state, 'initial', 'positive');
    for (const state of ['refused', 'closed']) await this.refuse(state);
  }

  /** Returns two returns: one linked to a referral, and one on hold because of an unresolved identity match. */
  async finish(): Promise<{ linked: string; held: string }> {
    await this.decide('confirmed', 'final', 'positive');
    await this.refer('referred', { identity: IDENTITIES.referred });
    await this.refuse('contested');
    for (const state of ['confirmed', 'contested'])
      await this.add(IDENTIFIER, state, 'invitations', { userId: this.system.userIdOf(LAWYER), role: 'representative' });
    await this.add(LAWYER, 'contested', 'challenges', { type: 'review', reasons: WHY });
    await this.add(IDENTIFIER, 'closed', 'closing', { reasons: WHY });
    await this.lodgeClaim();

    const [linked, held] = [await this.matchedReturn('confirmed'), await this.matchedReturn('referred')];
    await this.add(IDENTIFIER, 'confirmed', `matches/${linked.matchId}/answer`, { answer: 'same', reasons: WHY });
    await until(async () => {
      const { body } = await caseOf(this.system, linked.caseRef);
      return body.facts.remedyStatus === 'claim-pending' && body.review !== null;
    });
    return { linked: linked.caseRef, held: held.caseRef };
  }

  private async refuse(state: string): Promise<void> {
    await this.refer(state);
    const { recordId } = await this.decide(state, 'initial', 'negative');
    await this.add(IDENTIFIER, state, 'notifications', { recordId, notifiedOn: dayFrom(this.system, 0) });
  }

  private async lodgeClaim(): Promise<void> {
    const claim = { route: 'state-fund', country: 'GB', currency: 'GBP', limitationDate: dayFrom(this.system, 300) };
    const { recordId } = await this.add(LAWYER, 'confirmed', 'claims', claim);
    await this.add(LAWYER, 'confirmed', 'legal-advice', { advisedOn: dayFrom(this.system, 0), language: 'vi', topics: ['remedies'] });
    await this.add(LAWYER, 'confirmed', `claims/${recordId}/state`, { state: 'lodged', amount: 1_200_000 });
  }

  private async matchedReturn(state: keyof typeof IDENTITIES): Promise<{ caseRef: string; matchId: string }> {
    const persons = [{ role: 'principal', identity: IDENTITIES[state] }];
    const caseRef = await registerCase(this.system, { ...baselineCase(this.system, { without: ['EV-27'] }), persons });
    const { matchId } = await until(
      async () => (await this.system.get(IDENTIFIER, `/api/referrals/${this.ids[state]}/matches`)).body.items[0],
    );
    return { caseRef, matchId };
  }

  private async refer(state: string, differences: object = {}): Promise<void> {
    const response = await this.system.send('fiona.responder', 'post', '/api/referrals', referralForm(differences));
    this.ids[state] = bodyOf<{ referralId: string }>(response).referralId;
  }

  private decide(state: string, step: string, outcome: string) {
    return this.add(IDENTIFIER, state, 'decisions', { step, outcome, reasons: WHY });
  }

  private async add(user: DemoUserName, state: string, path: string, body: object) {
    return bodyOf(await this.system.send(user, 'post', `/api/referrals/${this.ids[state]}/${path}`, body));
  }
}
