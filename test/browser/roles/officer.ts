import { caseNumberOf } from '@safeguard/contracts';
import type { Page } from 'playwright-core';
import { baselineCase, caseOf, createReadyHighRiskCase, registerCase } from '../../e2e/cases.js';
import { accessibilityViolations, show } from '../browser.js';
import { countClicks, keyboardOf, textOf } from '../interactions.js';
import { expectNoPageDefects, expectFitsOnPhone } from '../page-checks.js';
import type { Scene } from './support.js';
import { nextStep, openSafeguard, openTab, safeguardLine, shownStatus } from '../case-tabs.js';

/** Records a threat in the page's session, because the tests' API tokens come from another issuer and belong to another account. */
const entersThreat = (page: Page, caseRef: string, revision: number): Promise<number> =>
  page.evaluate(
    async ([path, etag]) => {
      const { csrfToken } = (await (await fetch('/auth/me')).json()) as { csrfToken: string };
      const headers = {
        'content-type': 'application/json',
        'x-csrf-token': csrfToken,
        'if-match': etag,
        'idempotency-key': crypto.randomUUID(),
      };
      return (await fetch(path, { method: 'PATCH', headers, body: JSON.stringify({ facts: { threatsReceived: 'yes' } }) })).status;
    },
    [`/api/returns/${caseRef}`, `"${String(revision)}"`] as const,
  );

export function officerJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  test('an officer records missing evidence and stops the return', async () => {
    const { system } = consoles;
    const { persons, ...file } = baselineCase(system, { without: ['EV-17'] }) as { persons: object[] };
    const known = { ageBand: '30-59', travelFitness: 'fit', destinationAdmission: 'national' };
    const both = [...persons, { role: 'accompanying', relation: 'sibling', ...known }];
    const caseRef = await registerCase(system, { ...file, persons: both, companionsKnown: true });
    const page = await consoles.at('omar.officer', '/returns');
    // Finding the case by its reference takes two clicks: one in the search field and one on the result.
    const clicks = await countClicks(page);
    await page.getByLabel(textOf('officer:worklist.find-person')).click();
    await page.keyboard.type(caseNumberOf(caseRef));
    await page.getByRole('link', { name: new RegExp(caseNumberOf(caseRef)) }).click();
    await page.getByRole('heading', { level: 1, name: new RegExp(caseNumberOf(caseRef)) }).waitFor();
    expect(await clicks()).toBe(2);
    await openTab(page, 'review');
    // Two safeguards are open: the missing certificate and the unconfirmed support.
    const open = (count: number) => page.getByRole('heading', { name: new RegExp(`: ${String(count)}$`) }).and(page.locator('#safeguards'));
    await open(2).waitFor();
    await openSafeguard(page, /^Fitness to travel/);
    await page.getByRole('button', { name: /^Record: Fitness-to-travel certificate/ }).click();
    const ask = page.getByRole('form', { name: 'Request this document by e-mail' });
    // A certificate requested by link concerns exactly one traveller.
    await ask.getByLabel('Who does it concern?').selectOption({ label: 'Sibling, 30-59' });
    await ask.getByLabel('Reference that identifies the person to them').fill('Patient 4711');
    await ask.getByLabel('Work e-mail address').fill('ada@practice.example');
    await ask.getByLabel('Needed by').fill(new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10));
    await ask.getByRole('button', { name: 'Send the link' }).click();
    await page
      .getByText(/^Requested on .* waiting/)
      .first()
      .waitFor();
    const [link = ''] = /https?:\/\/\S+/.exec(await system.mail.textTo('ada@practice.example')) ?? [];
    expect(await (await fetch(new URL(new URL(link).pathname, system.address))).text()).toContain('Patient 4711');
    const record = page.getByRole('form', { name: 'Fitness-to-travel certificate' });
    await record.getByLabel('Who does it concern?').selectOption('All travellers');
    await page.getByLabel('What is the document’s finding?').selectOption('favourable');
    await page.getByLabel('Who issued it?').selectOption('physician');
    await page.getByLabel('Date on the document').fill(new Date().toISOString().slice(0, 10));
    expect(await accessibilityViolations(page)).toEqual([]);
    // A physician's certificate needs a file or a reference.
    await record.getByRole('button', { name: textOf('case:evidence.save') }).click();
    const reference = record.getByLabel(textOf('case:evidence.document'));
    await reference.and(page.locator('[aria-invalid=true]')).waitFor();
    await reference.fill('Folder 12');
    await record.getByRole('button', { name: textOf('case:evidence.save') }).click();
    // The review of the new revision arrives without a reload.
    await safeguardLine(page, /^Fitness to travel/).waitFor({ state: 'detached' });
    await open(1).waitFor();
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    await page.getByText(/^Fitness to travel: .open. → .satisfied.$/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await openTab(page, 'decision');
    await page.getByText('Earliest possible departure date:').waitFor();
    await page.getByRole('link', { name: textOf('case:stop.title') }).click();
    await page.getByRole('button', { name: 'Stop the return' }).click();
    await page.getByLabel('Why must this return be stopped?').fill('She was threatened last night.');
    await page.getByRole('button', { name: 'Stop the return' }).click();
    await page.getByText(textOf('case:turn.halted')).waitFor();

    // This case puts a linked case on hold. The linked case itself has no stop that could be ended.
    const another = await registerCase(system, { ...file, persons: both, companionsKnown: true });
    const senior = await consoles.at('sara.senior', `/returns/${another}`);
    const danger = senior.getByRole('region', { name: 'Urgent stop' });
    await danger.getByRole('link', { name: 'Linked cases' }).waitFor();
    await danger.getByRole('button', { name: 'Stop the return' }).waitFor();
    expect(await danger.getByRole('button', { name: 'Lift the stop' }).count()).toBe(0);
    await senior.getByRole('region', { name: 'Linked cases' }).waitFor();
  });

  test('an officer adds a case note and marks an answer as entered in error', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system));
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/history`);
    expect(await entersThreat(page, caseRef, 1)).toBe(200);
    // Waits until the page shows the new revision, because a form keeps the revision that was shown when typing began.
    await shownStatus(page, 'on-hold').waitFor();

    const notes = page.getByRole('region', { name: textOf('notes:title') });
    await notes.getByText(textOf('notes:none')).waitFor();
    await notes.getByLabel(textOf('notes:kind')).selectOption('meeting');
    await notes.getByLabel(textOf('notes:text')).fill('Met at the shelter to plan the journey.');
    await notes.getByRole('button', { name: textOf('notes:add') }).click();
    await notes.getByRole('paragraph').getByText('Met at the shelter to plan the journey.').waitFor();

    const corrections = page.getByRole('region', { name: textOf('corrections:title') });
    await corrections.getByText(textOf('corrections:choose')).click();
    await corrections.getByText(textOf('corrections:mark')).click();
    await corrections.getByRole('listitem').getByText(textOf('corrections:corrected')).waitFor();
    expect((await caseOf(system, caseRef)).body.facts.threatsReceived).toBe('no');
    await expectNoPageDefects(page, 'history', 'light');
    await expectFitsOnPhone(page, 'history');
  });

  test('a senior officer queries a proposal, then gives the second signature', async () => {
    const { caseRef } = await createReadyHighRiskCase(consoles.system);
    const propose = async (answersQuestion: boolean) => {
      const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
      await nextStep(page).getByText(textOf('case-page:go.check')).click();
      await page.getByLabel('Approve the return').check();
      if (answersQuestion) await page.getByLabel('Answer to the question').fill('The duty desk of the partner waits all night.');
      for (const answer of await page.getByLabel(/^Your response to/).all())
        await answer.fill('The safety plan agreed with her answers this.');
      await page.getByLabel('Reasons').fill('Every safeguard is satisfied and she wants to go.');
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole('button', { name: 'Record the decision' }).click();
      await openTab(page, 'decision');
      await page.getByText('You cannot add the second signature now:').waitFor();
      await page.getByText('This case requires a senior officer’s signature.').waitFor();
      return page;
    };
    // The proposer's page navigates away, because an open page keeps refetching the case.
    await show(await propose(false), '/alerts');
    const { persons } = (await caseOf(consoles.system, caseRef)).body;
    const no = { personRef: persons[0].personRef as string, code: 'CN-06', given: false };
    expect((await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, no)).status).toBe(201);

    // The second signature needs no mouse.
    const senior = await consoles.at('sara.senior', '/returns');
    const input = keyboardOf(senior);
    // The list shows the latest request, even in the middle of a search.
    await senior.getByLabel(textOf('officer:worklist.find-person')).fill('Nobody At All');
    await senior.getByText(textOf('officer:worklist.not-found')).waitFor();
    await senior.getByRole('link', { name: /^Second signature\s*[1-9]/ }).waitFor();
    await input.press(/^Second signature\s*[1-9]/);
    await senior
      .getByRole('row', { name: caseNumberOf(caseRef) })
      .getByText(textOf('officer:step.second-signature'))
      .waitFor();
    await input.press(new RegExp(`${caseNumberOf(caseRef)}$`));
    await nextStep(senior).waitFor();
    await input.press(textOf('case-page:go.check'));
    await senior.getByText('Changes since the first signature').waitFor();
    const decision = senior.getByRole('region', { name: 'Decision', exact: true });
    await decision.getByText('Disclosing identity to the monitor: Refuses or withdraws').waitFor();
    await input.press(textOf('case:decision.second'));
    await senior.keyboard.press('ArrowDown');
    await input.write(textOf('case:decision.your-question'), 'Who meets her when the flight is late?');
    expect(await accessibilityViolations(senior)).toEqual([]);
    await input.press(textOf('case:decision.send-question'));
    await nextStep(senior).click();
    await senior.getByText('“Who meets her when the flight is late?”').first().waitFor();

    // The officer's list marks what has changed since the last visit.
    const list = await consoles.at('olga.officer', '/returns');
    await list
      .getByRole('row', { name: caseNumberOf(caseRef) })
      .getByText('Proposal returned with a question')
      .waitFor();
    // The senior officer's page shows the colleague's action without a reload.
    await propose(true);
    await senior.getByText('Answer to the question: The duty desk of the partner waits all night.').first().waitFor();
    await input.press(textOf('case:decision.second'));
    await input.write(textOf('case:decision.reasons'), 'I have read the file and the review myself.');
    await input.press(textOf('case:decision.send'));
    await shownStatus(senior, 'approved').waitFor();
  });
}
