import { caseNumberOf } from '@safeguard/contracts';
import { caseOf, inState, ready } from '../../e2e/cases.js';
import { barriers, show } from '../browser.js';
import type { Scene } from './support.js';
import { inLongList, saying } from '../hands.js';
import { openTab } from '../case-tabs.js';

export function monitorJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  test('a monitor objects and a senior officer answers', async () => {
    const caseRef = await ready(consoles.mesh);
    const senior = await consoles.at('sara.senior', '/returns');
    const monitor = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByLabel('Grounds (do not enter names)').fill('The family has been threatened again since the review.');
    expect(await barriers(monitor)).toEqual([]);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByText('Your objection is recorded.').waitFor();
    expect((await caseOf(consoles.mesh, caseRef)).body.reasons).toContain('G-07');

    // She does something else, and is told there.
    await senior.getByRole('status').getByText('An objection was lodged').waitFor();
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('link', { name: 'Show the alerts' }).click();
    const taken = senior
      .getByRole('listitem')
      .filter({ hasText: caseNumberOf(caseRef) })
      .getByRole('button', { name: 'Acknowledge: An objection was lodged' });
    await inLongList(taken, 'waitFor');
    expect(await barriers(senior)).toEqual([]);
    await taken.click();
    await taken.waitFor({ state: 'detached' });

    await show(senior, `/returns/${caseRef}`);
    await senior.getByRole('button', { name: 'Resolve the objection' }).click();
    await senior.getByLabel('Objection dismissed').check();
    await senior.getByLabel('Your reasons').fill('We spoke with her and with the family, and nobody was threatened.');
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('button', { name: 'Resolve the objection' }).click();
    await inState(consoles.mesh, caseRef, 'ready-for-decision');
  });

  test('a monitor replays a review and uses emergency access', async () => {
    const caseRef = await ready(consoles.mesh);
    const page = await consoles.at('mona.monitor', `/returns/${caseRef}/review`);
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    await page.getByRole('button', { name: 'Verify this review' }).click();
    await page.getByText('The result is identical. This review has not been altered.').waitFor();
    await page.getByRole('button', { name: 'Show all safeguards with reasons' }).click();
    await page.getByText('SG-01 Non-refoulement: satisfied').waitFor();
    await page.getByText(/^Not applicable: .*Stigma|^Not applicable: \S/).waitFor();
    await openTab(page, 'overview');
    await page.getByRole('button', { name: saying('oversight:emergency') }).waitFor();
    // She has not agreed that monitors know her.
    expect(await page.getByRole('button', { name: 'Show identity' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Emergency access to identity' }).click();
    await page.getByLabel('What is the emergency, and why can it not wait?').fill('She called from the airport and is being followed.');
    expect(await barriers(page)).toEqual([]);
    // The test need not wait for an hour.
    await page.evaluate(`globalThis.afterAnHour = [];
      const later = globalThis.setTimeout;
      globalThis.setTimeout = (run, ms, ...rest) => (ms === 3_600_000 ? afterAnHour.push(run) : later(run, ms, ...rest))`);
    await page.getByRole('button', { name: 'Emergency access to identity' }).click();
    await page.getByText('Name: Invented').waitFor();
    await page.evaluate('afterAnHour.forEach((run) => run())');
    await page.getByText('Name: Invented').waitFor({ state: 'detached' });
  });
}
