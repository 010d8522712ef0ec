import { caseNumberOf } from '@safeguard/contracts';
import { readFileSync } from 'node:fs';
import { inFullRun, until } from '@safeguard/testing';
import pg from 'pg';
import { baselineCase, registerCase } from '../../e2e/cases.js';
import { accessibilityViolations, show } from '../browser.js';
import { closeMonth } from '../past-statistics.js';
import { awaitingSupport, signedAuditLog } from './support.js';
import type { Scene } from './support.js';

const COPY = Buffer.concat([Buffer.from('%PDF-1.7\n'), Buffer.alloc(4_000, 32)]);

export function oversightJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  inFullRun('a monitor draws a sample and receives a redacted document', async () => {
    await awaitingSupport(consoles.system);
    await closeMonth(consoles.system);
    const monitor = await consoles.at('mona.monitor', '/samples');
    await monitor.getByRole('button', { name: /^Draw the sample/ }).click();
    await monitor.getByLabel('Random seed').fill('4 1 6 2 2 5 3');
    expect(await accessibilityViolations(monitor)).toEqual([]);
    await monitor.getByRole('button', { name: 'Draw the sample', exact: true }).click();
    await monitor.getByRole('button', { name: /^Request the document/ }).first().click(); // prettier-ignore
    await monitor.getByLabel('Reason for the request').fill('It was drawn for the monthly sample.');
    await monitor.getByRole('button', { name: 'Request the document', exact: true }).click();
    await monitor.getByText(/^Requested\. The authority has ten working days/).waitFor();
    expect(await accessibilityViolations(monitor)).toEqual([]);

    const [call] = await consoles.system.rows<{ case_ref: string }>(
      'intake',
      'SELECT case_ref FROM document_call JOIN planned_return USING (return_id)',
    );
    const officer = await consoles.at('olga.officer', '/returns');
    const wanted = { name: 'A monitor has requested a document' };
    await officer.getByRole('button', wanted).click();
    await officer
      .getByRole('region', wanted)
      .getByRole('link', { name: caseNumberOf(call!.case_ref) })
      .click();
    await officer
      .getByRole('region', wanted)
      .getByText(/ · .+ · .*20\d\d/)
      .waitFor();
    await officer.getByLabel(/^The copy( \*)?$/).setInputFiles({ name: 'copy.pdf', mimeType: 'application/pdf', buffer: COPY });
    await officer.getByLabel('The copy is redacted').check();
    expect(await accessibilityViolations(officer)).toEqual([]);
    await officer.getByRole('button', { name: 'Send the copy' }).click();
    await officer.getByText('A monitor has requested a document').waitFor({ state: 'detached' });
    await show(monitor, `/returns/${call!.case_ref}/documents`);
    await monitor.getByRole('link', { name: 'Open the copy' }).waitFor();
    await officer.getByRole('button', { name: 'Withdraw the copy' }).click();
    await officer.getByLabel('Reason for withdrawal').fill('A name can still be read.');
    expect(await accessibilityViolations(officer)).toEqual([]);
    await officer.getByRole('button', { name: 'Withdraw the copy' }).click();
    await officer.getByRole('button', { name: 'Send the copy' }).waitFor();
  });

  inFullRun('a monitor suspends and resumes returns to a country', async () => {
    const { system } = consoles;
    const gone = await registerCase(system, baselineCase(system, { facts: { destinationCountry: 'MD', destinationRegion: 'MD-CU' } }));
    await system.send('olga.officer', 'post', `/api/returns/${gone}/departure-outside`, {
      by: 'person',
      knownThrough: 'person',
      account: 'Left alone.',
    });
    const page = await consoles.at('mona.monitor', '/suspensions');
    await page.getByRole('button', { name: 'Order a moratorium' }).click();
    await page.getByLabel('Destination', { exact: true }).selectOption('MD');
    await page.getByLabel('Reasons (do not enter names)').fill('Two people who returned there have been missing since Monday.');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Order a moratorium' }).click();
    await page.getByText(/^The moratorium is now in force/).waitFor();
    await page.getByText(/^Returns already in transit, which it cannot stop: [1-9]/).waitFor();
    await page.getByRole('button', { name: /^Lift the moratorium/ }).click();
    await page.getByLabel('Why can returns resume?').fill('Both were found, and they are well.');
    await page.getByRole('button', { name: 'Lift the moratorium', exact: true }).click();
    await page.getByText(/^Lifted .*Both were found/).waitFor();
  });

  test('an auditor verifies the audit log and one entry', async () => {
    await signedAuditLog(consoles.system);
    const page = await consoles.at('ada.auditor');
    await page.getByRole('button', { name: 'Verify the audit log' }).click();
    await page.getByText('The log is intact').waitFor();
    await page
      .getByRole('button', { name: /^Verify entry/ })
      .last()
      .click();
    await page.getByText('Verified').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    // A database superuser rewrites an old entry, then restores it.
    const outside = new pg.Client({ connectionString: consoles.system.database('intake').superUrl });
    await outside.connect();
    await outside.query('SET session_replication_role = replica');
    const rewrite = (actor: string): Promise<unknown> => outside.query(`UPDATE audit_entry SET actor = ${actor} WHERE audit_entry_id = 1`);
    await rewrite(`actor || 'x'`);
    await page.getByRole('button', { name: 'Verify the audit log' }).click();
    await page.getByText('Altered or removed: entry 1.').waitFor();
    await rewrite('left(actor, -1)');
    await outside.end();
    await page.getByRole('button', { name: 'Verify the audit log' }).click();
    await page.getByText('The log is intact').waitFor();
    // With a key that is not the log's, the same log fails verification.
    await page.getByRole('button', { name: 'Use a saved checkpoint or key' }).click();
    await page.getByLabel('The log’s public key').fill('PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW');
    await page.getByRole('button', { name: 'Verify the audit log' }).click();
    await page.getByText('A signature is not valid for this log.').waitFor();
  });

  test('a data protection officer reviews access and exports a case', async () => {
    const caseRef = await awaitingSupport(consoles.system);
    await consoles.system.get('olga.officer', `/api/returns/${caseRef}/identity?purpose=support`);
    const page = await consoles.at('dina.dpo', '/accesses');
    await page.getByText('Identity viewed · for support').first().waitFor();
    await show(page, '/one-person');
    await page.getByLabel('Case reference').fill(caseRef);
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Machine-readable data' }).click()]);
    expect(file.suggestedFilename()).toBe(`${caseRef}.json`);
    const fetched = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Both, with all documents' }).click();
    expect((await fetched).suggestedFilename()).toBe(`${caseRef}.zip`);
    await page.getByLabel('Language of the readable copy').selectOption('ar');
    const [toRead] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Readable copy' }).click()]);
    expect(readFileSync(await toRead.path(), 'utf8')).toContain('<html lang="ar" dir="rtl">');
    await page.getByRole('button', { name: 'Every disclosure had a legal basis' }).click();
    await page.getByText('A new risk review has started.').waitFor();
    expect(page.url()).not.toContain(caseRef);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  inFullRun('a data protection officer matches identities, places a legal hold and erases a case', async () => {
    const page = await consoles.at('dina.dpo', '/one-person');
    // The officer is shown two people with similar names, and decides whether they are the same person.
    const alike = async (family: string): Promise<string> => {
      const identity = { names: [{ given: 'Maria Elena', family }], birthDate: '1999' };
      return registerCase(consoles.system, { ...baselineCase(consoles.system), persons: [{ role: 'principal', identity }] });
    };
    const [asked, other] = [await alike('Popescu'), await alike('Popesku')];
    await page.getByLabel('Case reference').fill(asked);
    const isSame = page.getByLabel(`Same person: add case ${caseNumberOf(other)}`);
    await page.getByText('Name: Maria Elena Popesku').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    const files = async (): Promise<string[]> => {
      const [carried] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Machine-readable data' }).click(),
      ]);
      const { files: all } = JSON.parse(readFileSync(await carried.path(), 'utf8')) as { files: { caseRef: string }[] };
      return all.map((file) => file.caseRef);
    };
    expect(await files()).toEqual([asked]);
    await isSame.check();
    expect(await files()).toEqual([asked, other]);

    const ended = await registerCase(consoles.system, baselineCase(consoles.system, { facts: { remedyStatus: 'claim-pending' } }));
    const reasons = 'She wants to stay with her sister.';
    const send = (path: string, body: object) => consoles.system.send('olga.officer', 'post', `/api/returns/${ended}/${path}`, body, 1);
    await send('stop', { cause: 'person-missing', reasons });
    expect((await send('withdrawal', { by: 'person', reasons })).status).toBe(200);
    const senior = await consoles.at('sara.senior', `/returns/${ended}`);
    const found = senior.getByRole('button', { name: 'The person was found' });
    await found.click();
    await senior.getByLabel('What is known about the person?').fill(reasons);
    await found.click();
    await found.waitFor({ state: 'detached' });
    expect((await send('closing', { reason: 'withdrawn', explanation: reasons })).status).toBe(200);
    await show(page, '/retention');
    await page.getByRole('link', { name: `Case ${caseNumberOf(ended)}` }).click();
    for (const [nth, name] of ['Place a legal hold', 'Add a ground'].entries()) {
      const ground = `The prosecutor wrote about trial ${String(nth)}.`;
      await page.getByLabel('Which proceedings').fill(ground);
      await page.getByRole('button', { name }).click();
      await page.getByText(`· ${ground}`).waitFor();
      await until(async () => (await page.getByLabel('Which proceedings').inputValue()) === '');
    }
    await page.getByLabel('How was each concluded?').fill('Both judgments are final now.');
    await page.getByRole('button', { name: 'Release the hold' }).click();
    await page.getByText('No hold is in place.').waitFor();
    await page.getByLabel('Reason for erasure').fill('She asked for it, and nothing speaks against it.');
    await page.getByRole('button', { name: 'Erase this person’s data' }).click();
    await page.getByLabel('a claim is pending').check();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Erase this person’s data' }).click();
    await page.getByText('Erasure will complete within seconds.').waitFor();
    const confirm = page.getByRole('button', { name: /^Confirm the erasure/ });
    await until(async () => {
      await show(page, '/accesses');
      await show(page, '/retention');
      return (await confirm.count()) > 0 || undefined;
    }, 60_000);
    await confirm.first().click();
    await page.getByText(/^Confirmed by Dina Dpo/).waitFor();
  });
}
