import { caseOf, inState } from '../../e2e/cases.js';
import { barriers, show } from '../browser.js';
import type { Scene } from './support.js';

export function monitorJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  let caseRef: string;
  beforeAll(() => {
    ({ consoles, caseRef } = scene());
  });

  test('a monitor objects and a senior officer answers', async () => {
    const senior = await consoles.at('sara.senior', '/returns');
    const monitor = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByLabel('On what grounds?').fill('The family has been threatened again since the review.');
    expect(await barriers(monitor)).toEqual([]);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByText('Your objection is on record.').waitFor();
    expect((await caseOf(consoles.mesh, caseRef)).body.reasons).toContain('G-07');

    // She does something else, and is told there.
    await senior.getByRole('status').getByText('Objection lodged').waitFor();
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('link', { name: 'Show the alerts' }).click();
    const taken = senior.getByRole('button', { name: 'I take care of it: Objection lodged' });
    await taken.waitFor();
    expect(await barriers(senior)).toEqual([]);
    await taken.click();
    await taken.waitFor({ state: 'detached' });

    await show(senior, `/returns/${caseRef}`);
    await senior.getByRole('button', { name: 'Answer the objection' }).click();
    await senior.getByLabel('The objection is not right').check();
    await senior.getByLabel('Your reasons').fill('We spoke with her and with the family, and nobody was threatened.');
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('button', { name: 'Answer the objection' }).click();
    await inState(consoles.mesh, caseRef, 'ready-for-decision');
  });

  test('a monitor replays a review and uses emergency access', async () => {
    const page = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    await page.getByRole('button', { name: 'Judge it again' }).click();
    await page.getByText('The result is exactly the same: nobody changed this review.').waitFor();
    await page.getByRole('button', { name: 'Show every safeguard with its reasons' }).click();
    await page.getByText('SG-01 No return to serious harm: satisfied').waitFor();
    await page.getByText(/^Do not apply to this person: .*Stigma|^Do not apply to this person: \S/).waitFor();
    // She has not agreed that monitors know her.
    expect(await page.getByRole('button', { name: 'Show who the person is' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Open the name in an emergency' }).click();
    await page.getByLabel('What is happening, and why can it not wait?').fill('She called from the airport and is being followed.');
    expect(await barriers(page)).toEqual([]);
    // The test need not wait for an hour.
    await page.evaluate(`globalThis.afterAnHour = [];
      const later = globalThis.setTimeout;
      globalThis.setTimeout = (run, ms, ...rest) => (ms === 3_600_000 ? afterAnHour.push(run) : later(run, ms, ...rest))`);
    await page.getByRole('button', { name: 'Open the name in an emergency' }).click();
    await page.getByText('Name: Invented').waitFor();
    await page.evaluate('afterAnHour.forEach((run) => run())');
    await page.getByText('Name: Invented').waitFor({ state: 'detached' });
  });
}
