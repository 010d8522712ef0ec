import { FULL_RUN, inFullRun } from '@safeguard/testing';
import { dayFrom, ready } from '../../e2e/cases.js';
import type { Mesh } from '../../e2e/mesh.js';
import { addFilledPlan } from '../../security/plans.js';
import { answerWith, neverSpoilt } from '../answers.js';
import { cutShort, show, sticksOut } from '../browser.js';
import { nextStep } from '../case-tabs.js';
import { examples, rarities } from '../examples.js';
import type { Examples } from '../examples.js';
import { inLongList } from '../hands.js';
import { dialogs, findsNothing, fitsOnPhone, focusIsSeen, LOOKS, magnify, screensIn, STATES } from '../looking.js';
import type { Collect } from '../looking.js';
import { letTimePass } from '../past.js';
import { addressOf, ALIKE, SCREENS } from '../screens.js';
import type { Scene } from './support.js';

/** A case with free text in its history: an objection and its dismissal. */
async function caseWithHistory(mesh: Mesh): Promise<string> {
  const caseRef = await ready(mesh);
  const grounds = 'The family has been threatened again since the review.';
  const lodged = await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, { grounds });
  const dismissal = { outcome: 'dismissed', reasons: 'We spoke with the family, and nobody was threatened.' };
  const resolved = await mesh.send('sara.senior', 'post', `/api/objections/${String(lodged.body.objectionId)}/resolution`, dismissal);
  expect(resolved.status).toBeLessThan(300);
  return caseRef;
}

export function accessibilityChecks(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  test('the sign-in and not-found pages are accessible', async () => {
    const [light] = LOOKS;
    for (const look of FULL_RUN ? LOOKS : [light]) {
      const page = await consoles.visit('/', look);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await findsNothing(page, 'signed out', JSON.stringify(look));
      await page.context().close();
    }
    const page = await consoles.at('ada.auditor', '/nothing');
    await page.getByRole('heading', { level: 1, name: 'Page not found' }).waitFor();
    await findsNothing(page, 'nowhere', 'light');
  });

  test('a case shows hostile text as text and fits a phone', async () => {
    const caseRef = await caseWithHistory(consoles.mesh);
    const page = await consoles.at('olga.officer');
    await answerWith(page, 'hostile');
    await page.reload();
    await show(page, `/returns/${caseRef}/history`);
    await page
      .getByText(/<script>alert/)
      .first()
      .waitFor({ state: 'attached' });
    await findsNothing(page, 'case', 'light');
    await fitsOnPhone(page, 'case');
    for (const path of ['', '/check']) {
      await show(page, `/returns/${caseRef}${path}`);
      if (path === '') await nextStep(page).waitFor();
      await findsNothing(page, `case${path}`, 'light');
      await fitsOnPhone(page, `case${path}`);
    }
    await page.context().close();
  });

  let shown: Promise<Examples> | undefined;
  const makeExamples = async (): Promise<Examples> => {
    const { mesh } = consoles;
    const caseRef = await caseWithHistory(mesh);
    await letTimePass(mesh);
    const common = await examples(mesh, caseRef);
    await addFilledPlan(mesh, common['decided']!);
    return { ...common, ...(await rarities(mesh)) };
  };
  /** Users whose screens have already been shown with hostile text. */
  const visited = new Set<string>();

  inFullRun('groups the alerts of many returns into one', async () => {
    const { alert } = await (shown ??= makeExamples());
    const page = await consoles.at('mona.monitor', '/alerts');
    await inLongList(page.locator(`a[href="/alerts/${String(alert)}"]`), 'click');
    await page.getByRole('main').getByRole('listitem').nth(1).waitFor();
  });

  // The longest words are French. Every screen once more takes a minute.
  if (FULL_RUN)
    test.each(SCREENS)('%s sees no truncated French label on desktop or phone', async (user, screens) => {
      const known = await (shown ??= makeExamples());
      const page = await consoles.at(user, '/', { language: 'fr' });
      const found: string[] = [];
      for (const path of Object.values(screens)) {
        await show(page, addressOf(path, known));
        for (const width of [1_200, 320]) {
          await page.setViewportSize({ width, height: 800 });
          found.push(...[...(await cutShort(page)), ...(await sticksOut(page))].map((what) => `${path}, ${String(width)}: ${what}`));
        }
      }
      expect(found).toEqual([]);
      await page.context().close();
    });

  if (FULL_RUN)
    test.each([...SCREENS, ...ALIKE])(
      '%s has accessible screens with hostile text, also magnified in dark Arabic',
      async (user, screens) => {
        const known = await (shown ??= makeExamples());
        const page = await consoles.at(user);
        const addresses = Object.values(screens).map((path) => addressOf(path, known));
        const findings: string[] = [];
        const collect: Collect = (check) => check.catch((error: unknown) => findings.push(String(error)));
        for (const look of ['light', 'magnified'] as const) {
          if (look === 'magnified') {
            await magnify(page);
            await page.unrouteAll({ behavior: 'ignoreErrors' });
          } else await answerWith(page, 'hostile');
          await page.reload();
          for (const address of addresses) {
            await show(page, address);
            await collect(findsNothing(page, address, look));
            await collect((look === 'light' ? fitsOnPhone : focusIsSeen)(page, address));
          }
          await dialogs(page, look);
          for (const state of STATES) await screensIn(page, state, addresses, look, collect);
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
      for (const [user, screens] of [...SCREENS, ...ALIKE].filter(([each]) => !visited.has(each))) {
        const reader = await consoles.at(user);
        await answerWith(reader, 'hostile');
        await reader.reload();
        for (const path of Object.values(screens)) {
          await show(reader, addressOf(path, known));
          await findsNothing(reader, path, 'light');
        }
        await reader.context().close();
      }

      const page = await consoles.at('ana.analyst', '/events');
      await answerWith(page, 'hostile');
      await page.getByText('All', { exact: true }).click();
      await page
        .getByText(/^Ended/)
        .first()
        .waitFor();
      await findsNothing(page, '/events', 'all');

      const note = { outcome: 'favourable', dated: dayFrom(consoles.mesh, 0), summary: 'Invented for this test.', source: 'Invented' };
      expect((await consoles.mesh.send('ana.analyst', 'post', '/api/countries/IS/region-notes', note)).status).toBe(201);
      await show(page, '/countries/IS');
      await page.getByText(note.summary).waitFor();
      await findsNothing(page, '/countries/IS', 'note');

      // A table's layout comes back only after an upload, and must be left intact until the last choice.
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await show(page, '/publishers/new');
      const buffer = Buffer.from('Country,Score,Topic\nIceland,91,Courts\nChile,58,Courts\nFiji,37,Courts\n');
      await page.locator('input[type=file]').setInputFiles({ name: 'scores.csv', mimeType: 'text/csv', buffer });
      await page.getByLabel('Filter rows by').selectOption('C · Topic');
      await page.getByRole('option', { name: 'Courts' }).waitFor({ state: 'attached' });
      await answerWith(page, 'hostile');
      await Promise.all([page.waitForResponse(/\/publishers\/uploads\//), page.getByLabel('Keep rows with').selectOption('Courts')]);
      await findsNothing(page, '/publishers/new', 'filtered');
      expect(neverSpoilt()).toEqual([]);
    },
    900_000,
  );
}
