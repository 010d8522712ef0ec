import { strFromU8, unzipSync } from 'fflate';
import { readFileSync } from 'node:fs';
import { CasesLoader } from '../../../apps/demonstration/src/cases.loader.js';
import { INVENTED_CASES } from '../../../apps/demonstration/src/invented-cases.js';
import { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import { accessibilityViolations, show } from '../browser.js';
import { inLongList, textOf } from '../interactions.js';
import type { Scene } from './support.js';
import { queueLink } from '../worklist-steps.js';

const REASONS = 'She told the police about the trafficker, who can find her and her daughter in Lagos.';

export function refusalJourney(scene: () => Scene): void {
  test('a refused case leaves the worklist only once the person is notified and has a residence permit', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const { baseline } = JSON.parse(readFileSync('deploy/local/demo-cases.json', 'utf8'));
    const loader = new CasesLoader(new PublicApi(system.address, system.signInIssuer), baseline, () => system.clock.now());
    const caseRef = await loader.loadOne(
      INVENTED_CASES.find(({ name }) => name === 'Blessing Quorane')!,
      'REFUSAL',
    );
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/check`);
    const press = (key: string) => page.getByRole('button', { name: textOf(key) }).click();
    const row = page.getByRole('row').filter({ has: page.locator(`a[href="/returns/${caseRef}"]`) });
    const takeListedStep = async (step: string) => {
      await show(page, '/returns');
      await inLongList(row.getByText(textOf(`officer:step.${step}`)), 'waitFor');
      await row.getByRole('link').first().click();
      await page
        .locator('#next-step')
        .getByText(textOf(`case-page:go.${step}`))
        .click();
    };

    await page.getByRole('radio', { name: textOf('case:decision.refuse') }).check();
    await page.getByLabel(textOf('case:decision.reasons')).fill(REASONS);
    await press('case:decision.send');
    await page.getByText(textOf('outcome:progress.referred')).waitFor();

    await page
      .getByRole('link', { name: textOf('case:document.open') })
      .first()
      .click();
    const [download] = await Promise.all([page.waitForEvent('download'), press('decision-document:download')]);
    const decision = strFromU8(unzipSync(readFileSync(await download.path()))['word/document.xml']!);
    for (const part of ['Blessing Quorane', 'Nigeria', 'five complaints of threats', REASONS]) expect(decision).toContain(part);

    await takeListedStep('notify');
    const letter = page.locator('article[lang="en"]');
    await letter.getByText(textOf('printouts:protection')).waitFor();
    await letter.getByText(/also applies to: .?Joy/).waitFor();
    expect(await letter.innerText()).toContain('You are not forbidden to travel.');
    expect(await letter.innerText()).not.toMatch(/traffick|debt|oath|police|journey|border/i);
    await page.getByLabel(textOf('printouts:private-details')).check();
    for (const detail of [REASONS, textOf('facts:debtOutstanding')]) await letter.getByText(detail).waitFor();
    await page.getByLabel(textOf('printouts:told.understood')).check();
    await page.getByLabel('In which language was it explained?').selectOption('en');
    await press('printouts:told.save');
    await page.getByText(textOf('printouts:told.refusal')).waitFor();

    await takeListedStep('protection');
    await page.getByRole('radio', { name: textOf('terms:protection.residence-permit') }).check();
    expect(await accessibilityViolations(page)).toEqual([]);
    await press('outcome:protection.save');
    await page.getByText('Outcome of protection: Residence permit').waitFor();

    await show(page, '/returns');
    await row.waitFor({ state: 'detached' });
    await queueLink(page, 'over').click();
    await inLongList(row.getByRole('link').first(), 'click');
    await page.getByText('Outcome of protection: Residence permit').first().waitFor();
  });
}
