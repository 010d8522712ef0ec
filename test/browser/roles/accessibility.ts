import { FULL_RUN, inFullRun } from '@safeguard/testing';
import { dayFrom, createReadyCase } from '../../e2e/cases.js';
import type { TestSystem } from '../../e2e/test-system.js';
import { addFilledPlan } from '../../security/plans.js';
import { overrideResponses, fieldsNeverInjected } from '../response-overrides.js';
import { accessibilityViolations, cutOffTexts, show, overflowingElements } from '../browser.js';
import { nextStep } from '../case-tabs.js';
import { examples, rareExamples } from '../examples.js';
import type { Examples } from '../examples.js';
import { inLongList } from '../interactions.js';
import {
  checkDialogs,
  expectNoPageDefects,
  expectFitsOnPhone,
  expectFocusVisible,
  DISPLAY_MODES,
  magnify,
  checkScreensInState,
  STATES,
} from '../page-checks.js';
import type { Collect } from '../page-checks.js';
import { addHistoricalData } from '../past-statistics.js';
import { addressOf, ROLE_VARIANTS, SCREENS } from '../screens.js';
import type { Scene } from './support.js';

/** A case with free text in its history: an objection and its dismissal. */
async function caseWithHistory(system: TestSystem): Promise<string> {
  const caseRef = await createReadyCase(system);
  const grounds = 'The family has been threatened again since the review.';
  const lodged = await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, { grounds });
  const dismissal = { outcome: 'dismissed', reasons: 'We spoke with the family, and nobody was threatened.' };
  const resolved = await system.send('sara.senior', 'post', `/api/objections/${String(lodged.body.objectionId)}/resolution`, dismissal);
  expect(resolved.status).toBeLessThan(300);
  return caseRef;
}

export function accessibilityChecks(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  test('the sign-in and not-found pages are accessible', async () => {
    const [light] = DISPLAY_MODES;
    for (const displayMode of FULL_RUN ? DISPLAY_MODES : [light]) {
      const page = await consoles.visit('/', displayMode);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await expectNoPageDefects(page, 'signed out', JSON.stringify(displayMode));
      await page.context().close();
    }
    const page = await consoles.at('ada.auditor', '/nothing');
    await page.getByRole('heading', { level: 1, name: 'Page not found' }).waitFor();
    await expectNoPageDefects(page, 'nowhere', 'light');
  });

  test('a case shows hostile text as text and fits a phone', async () => {
    const caseRef = await caseWithHistory(consoles.system);
    const page = await consoles.at('olga.officer');
    await overrideResponses(page, 'hostile');
    await page.reload();
    await show(page, `/returns/${caseRef}/history`);
    await page
      .getByText(/<script>alert/)
      .first()
      .waitFor({ state: 'attached' });
    await expectNoPageDefects(page, 'case', 'light');
    await expectFitsOnPhone(page, 'case');
    for (const path of ['', '/check']) {
      await show(page, `/returns/${caseRef}${path}`);
      if (path === '') await nextStep(page).waitFor();
      await expectNoPageDefects(page, `case${path}`, 'light');
      await expectFitsOnPhone(page, `case${path}`);
    }
    await page.context().close();
  });

  let shown: Promise<Examples> | undefined;
  const makeExamples = async (): Promise<Examples> => {
    const { system } = consoles;
    const caseRef = await caseWithHistory(system);
    await addHistoricalData(system);
    // An account has a name once it has used intake. The browser's accounts have another issuer than those of `system.get`.
    const auditor = await consoles.at('ada.auditor');
    const names = `/api/accounts/names?user=${encodeURIComponent(system.userIdOf('ada.auditor'))}`;
    expect(await auditor.evaluate(`fetch('${names}').then(({ status }) => status)`)).toBe(200);
    const common = await examples(system, caseRef);
    await addFilledPlan(system, common['decided']!);
    return { ...common, ...(await rareExamples(system)) };
  };
  /** Users whose screens have already been checked with hostile text. */
  const visited = new Set<string>();

  inFullRun('groups the alerts of many returns into one', async () => {
    const { alert } = await (shown ??= makeExamples());
    const page = await consoles.at('mona.monitor', '/alerts');
    // The most frequent alert says that a return was registered.
    await page.getByRole('button', { name: 'Activity' }).click();
    await inLongList(page.locator(`a[href="/alerts/${String(alert)}"]`), 'click');
    await page.getByRole('main').getByRole('listitem').nth(1).waitFor();
  });

  inFullRun('the check for cut-off text finds it in a narrow button, and not in a box that scrolls', async () => {
    const page = await consoles.at('ada.auditor', '/nothing');
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.evaluate(`for (const [tag, overflow] of [['button', 'visible'], ['p', 'hidden'], ['div', 'auto']]) {
      const box = document.querySelector('main').appendChild(document.createElement(tag));
      box.textContent = 'Rechtsbehelfsbelehrung';
      Object.assign(box.style, { width: '40px', whiteSpace: 'nowrap', overflow });
    }`);
    expect(await cutOffTexts(page)).toEqual(['BUTTON', 'P'].map((tag) => `cut off: Rechtsbehelfsbelehrung in ${tag}.`));
    await page.context().close();
  });

  // German has the longest words. Checking every screen again takes a minute.
  if (FULL_RUN)
    test.each(SCREENS)(
      '%s sees no cut-off German text on desktop or phone, and the phone screens are accessible',
      async (user, screens) => {
        const known = await (shown ??= makeExamples());
        const page = await consoles.at(user, '/', { language: 'de' });
        await page.locator('html[lang=de] h1').waitFor();
        const found: string[] = [];
        for (const path of Object.values(screens)) {
          await show(page, addressOf(path, known));
          for (const width of [1_200, 360, 320]) {
            await page.setViewportSize({ width, height: 800 });
            const faults = [...(await cutOffTexts(page)), ...(await overflowingElements(page))];
            if (width === 360) faults.push(...(await accessibilityViolations(page)));
            found.push(...faults.map((what) => `${path}, ${String(width)}: ${what}`));
          }
        }
        expect(found).toEqual([]);
        await page.context().close();
      },
    );

  if (FULL_RUN)
    test.each([...SCREENS, ...ROLE_VARIANTS])(
      '%s has accessible screens with hostile text, also magnified in dark Arabic',
      async (user, screens) => {
        const known = await (shown ??= makeExamples());
        const page = await consoles.at(user);
        const addresses = Object.values(screens).map((path) => addressOf(path, known));
        const findings: string[] = [];
        const collect: Collect = (check) => check.catch((error: unknown) => findings.push(String(error)));
        for (const displayMode of ['light', 'magnified'] as const) {
          if (displayMode === 'magnified') {
            await magnify(page);
            await page.unrouteAll({ behavior: 'ignoreErrors' });
          } else await overrideResponses(page, 'hostile');
          await page.reload();
          for (const address of addresses) {
            await show(page, address);
            await collect(expectNoPageDefects(page, address, displayMode));
            await collect((displayMode === 'light' ? expectFitsOnPhone : expectFocusVisible)(page, address));
          }
          await checkDialogs(page, displayMode);
          for (const state of STATES) await checkScreensInState(page, state, addresses, displayMode, collect);
        }
        visited.add(user);
        await page.context().close();
        if (findings.length > 0) throw new Error(findings.join('\n'));
      },
      1_800_000,
    );

  inFullRun(
    'every free-text field was shown with hostile text',
    async () => {
      const known = await (shown ??= makeExamples());
      for (const [user, screens] of [...SCREENS, ...ROLE_VARIANTS].filter(([each]) => !visited.has(each))) {
        const reader = await consoles.at(user);
        await overrideResponses(reader, 'hostile');
        await reader.reload();
        for (const path of Object.values(screens)) {
          await show(reader, addressOf(path, known));
          await expectNoPageDefects(reader, path, 'light');
        }
        await reader.context().close();
      }

      const calm = { country: 'TN', flag: 'crisisEvent', value: 'no', source: 'All was calm', from: dayFrom(consoles.system, -90) };
      const { eventId } = (await consoles.system.send('ana.analyst', 'post', '/api/country-events', calm)).body;
      await consoles.system.send('ana.analyst', 'post', `/api/country-events/${String(eventId)}/end`, {
        reason: 'It was invented for this test.',
      });
      const page = await consoles.at('ana.analyst', '/countries/TN');
      await overrideResponses(page, 'hostile');
      await page.getByText('All', { exact: true }).click();
      await page
        .getByText(/^Ended/)
        .first()
        .waitFor();
      await expectNoPageDefects(page, '/countries/TN', 'all');

      const note = { outcome: 'favourable', dated: dayFrom(consoles.system, 0), summary: 'Invented for this test.', source: 'Invented' };
      expect((await consoles.system.send('ana.analyst', 'post', '/api/countries/IS/region-notes', note)).status).toBe(201);
      await show(page, '/countries/IS');
      await page.getByText(note.summary).waitFor();
      await expectNoPageDefects(page, '/countries/IS', 'note');

      // Removes the response overrides. A table's layout is returned only after an upload, and must stay unmodified until the last choice.
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await show(page, '/publishers/new');
      const buffer = Buffer.from('Country,Score,Topic\nIceland,91,Courts\nChile,58,Courts\nFiji,37,Courts\n');
      await page.locator('input[type=file]').setInputFiles({ name: 'scores.csv', mimeType: 'text/csv', buffer });
      await page.getByLabel('Filter rows by').selectOption('C · Topic');
      await page.getByRole('option', { name: 'Courts' }).waitFor({ state: 'attached' });
      await overrideResponses(page, 'hostile');
      await Promise.all([page.waitForResponse(/\/publishers\/uploads\//), page.getByLabel('Keep rows with').selectOption('Courts')]);
      await expectNoPageDefects(page, '/publishers/new', 'filtered');
      expect(fieldsNeverInjected()).toEqual([]);
    },
    900_000,
  );
}
