import { inFullRun, until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import { barriers, show } from '../browser.js';
import { failingWebhook } from '../examples.js';
import type { Scene } from './support.js';

/** Words in Latin letters that an Arabic page does not mark as somebody else's. */
const untranslated = (page: Page): Promise<string[]> =>
  page.evaluate(`(() => {
    const main = document.querySelector('main').cloneNode(true);
    for (const marked of main.querySelectorAll('[lang=en]')) marked.remove();
    return main.textContent.match(/[a-z]+ [a-z]+/gi) ?? [];
  })()`);

export function operatorJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  inFullRun('an operator replays a dead letter and vets a partner', async () => {
    await consoles.mesh.rows(
      'intake',
      `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
       SELECT gen_random_uuid(), type, 'intake.events', type, reason, 'Error: made up for this test', 1, '{}', '{}', now(), now()
         FROM (VALUES ('return.unknown', 'unreadable'), ('return.mended', 'retries-exhausted')) of (type, reason)`,
    );
    await failingWebhook(consoles.mesh);
    const page = await consoles.at('otto.operator');
    await page.getByText(/^To be handled: Waiting: \d+ · Taken by: [1-9]\d* intake\.events$/).waitFor();
    await page
      .getByText(/signed entries: [1-9]/)
      .first()
      .waitFor();
    for (const [part, said] of [
      ['Files in hand', 'Returns from other systems'],
      ['Do alerts reach people?', /^(Nothing was sent|Alerts by|Messages to|Requests to)/],
    ] as const)
      await page.getByRole('region', { name: part }).getByText(said).first().waitFor();
    await page.evaluate("localStorage.setItem('language', 'ar')");
    await page.reload();
    for (const [path, said] of [
      ['/system', '(HTTP 503)'],
      ['/dead-letters', 'التفاصيل التقنية:'],
    ] as const) {
      await show(page, path);
      await page.getByText(said).waitFor();
      expect(await untranslated(page)).toEqual([]);
    }
    await page.evaluate("localStorage.setItem('language', 'en')");
    await page.reload();
    await show(page, '/system');
    await page.getByText('Undelivered: 2').click();
    await page.getByRole('link', { name: 'return.mended' }).click();
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel('Why will it work now?').fill('The cause was mended.');
    expect(await page.getByRole('button', { name: 'Give it up' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Send it again' }).click();
    await page.getByRole('status').getByText('Sent again').waitFor();
    await show(page, '/dead-letters');
    await page.getByRole('link', { name: 'return.unknown' }).click();
    await page.getByLabel('Why is nothing lost by it?').fill('It was made up for a test of this page.');
    await page.getByRole('button', { name: 'Give it up' }).click();
    await page.getByRole('status').getByText('Given up').waitFor();

    await consoles.mesh.rows(
      'notification',
      `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
       VALUES (gen_random_uuid(), 'other', 'notification.events', 'of.another', 'unreadable', 'Error: made up', 1, '{}', '{}', now(), now())`,
    );
    await show(page, '/system');
    await page.getByRole('listitem').filter({ hasText: 'notification.events' }).getByText('Undelivered: 1').click();
    await page.getByRole('link', { name: 'of.another' }).click();
    await page.getByLabel('Why is nothing lost by it?').fill('It was made up for a test of this page.');
    await page.getByRole('button', { name: 'Give it up' }).click();
    await page.getByRole('status').getByText('Given up').waitFor();

    await show(page, '/partners');
    await page.getByRole('button', { name: 'Add a partner' }).click();
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Invented House');
    await page.getByLabel('Short name in the system').fill('ngo-invented');
    await page.getByLabel('Country in which it helps').selectOption('AL');
    await page.getByLabel('Name of the place').fill('Day centre');
    await page.getByRole('button', { name: 'Add a partner' }).click();
    await page.getByText('Nobody has vetted it.').waitFor();
    expect(await barriers(page)).toEqual([]);
    const [today, later] = [new Date().toISOString().slice(0, 10), '2099-01-01'];
    for (const [label, day] of [
      ['Vetted until', later],
      ['Registered until', later],
      ['Code of conduct signed on', today],
      ['Data protection agreement until', later],
      ['Interests declared on', today],
    ] as const)
      await page.getByLabel(label).fill(day);
    await page.getByLabel('Registration number').fill('NGO 4711');
    await page.getByRole('button', { name: 'Vet this partner' }).click();
    await page.getByText(/^One operator has vetted it\./).waitFor();
    const second = await consoles.at('odile.operator', new URL(page.url()).pathname);
    expect(await second.getByLabel('Registration number').inputValue()).toBe('NGO 4711');
    await second.getByRole('button', { name: 'Vet this partner' }).click();
    await second.getByText('This partner may be asked for support.').waitFor();

    await page.reload();
    const suited = page.getByRole('form', { name: 'Whom it can take care of' });
    await suited.getByLabel('E-mail address for requests').fill('desk@invented.example');
    await suited.getByRole('button', { name: 'Save' }).click();
    await page.getByText('You asked for this.', { exact: false }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await second.reload();
    await second.getByText('E-mail address for requests: desk@invented.example').waitFor();
    await second.getByRole('button', { name: 'I checked it: agree' }).click();
    await second.getByRole('button', { name: 'I checked it: agree' }).waitFor({ state: 'detached' });
    await until(async () => (await second.getByLabel('E-mail address for requests').inputValue()) === 'desk@invented.example');
  });

  test('an operator invites a coordinator and revokes the invitation', async () => {
    const page = await consoles.at('otto.operator');
    await page.keyboard.press('Control+K');
    await page.getByLabel('Where to?').fill('Peop');
    expect(await barriers(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'People' }).waitFor();
    // Who hears the page is told where they are, and is back where they were when something closes.
    const focused = (what: string): Promise<unknown> => page.evaluate(`document.activeElement.${what}`);
    await until(async () => (await focused('tagName')) === 'H1');
    const own = page.getByRole('banner').getByRole('button').last();
    await own.press('Enter');
    await page.getByRole('dialog').getByLabel('Language').focus();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await focused("getAttribute('aria-haspopup')")).toBe('dialog');
    await page.getByLabel('Partner’s short name in the system').fill('ngo-new');
    await page.getByLabel('Where the link is sent').fill('nora@new.example');
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText('Nobody else is shown it.').waitFor();
    const second = await consoles.at('odile.operator', '/people');
    const release = async (email: string): Promise<void> => {
      await second.getByLabel('E-mail address that the partner gave you').fill(email);
      await second.getByRole('button', { name: 'Release it' }).click();
    };
    await release('head@new.example');
    await second.getByText('The link did not go to this address.').first().waitFor();
    expect(await barriers(second)).toEqual([]);
    await release('nora@new.example');
    await second.getByText('Not answered yet').waitFor();
    await page.getByRole('button', { name: 'Take it back' }).click();
    await page.getByText('Taken back').waitFor();
  });
}
