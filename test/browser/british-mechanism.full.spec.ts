import { until } from '@safeguard/testing';
import { referralForm, WHY } from '../../apps/intake/test/referral-setup.js';
import { caseOf, registerCase } from '../e2e/cases.js';
import { ConsoleInBrowser } from './browser.js';
import { Caseworker } from './caseworker.js';
import { textOf } from './interactions.js';
import { checkStep } from './page-checks.js';
import { pick } from './referrer.js';

let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ INTAKE_REFERRAL_FOLDER: 'apps/intake/test/mechanisms' });
});
afterAll(() => consoles.stop());

test('an identifier records a disqualification; the lawyer sees it and the changed labour limit, and SG-16 stays open', async () => {
  const { system } = consoles;
  const form = referralForm();
  const { referralId } = (await system.send('fiona.responder', 'post', '/api/referrals', form)).body;
  const add = (path: string, body: object) => system.send('ida.identifier', 'post', `/api/referrals/${referralId}/${path}`, body);
  await add('invitations', { userId: `${system.signInIssuer}|rita.representative`, role: 'representative' });
  await add('decisions', { step: 'initial', outcome: 'positive', reasons: WHY });

  const ida = new Caseworker(system, await consoles.at('ida.identifier', `/referrals/${referralId}/identification`));
  const name = textOf('referral:disqualification.record');
  await ida.click(ida.page.getByRole('button', { name }));
  const fields = ida.page.getByRole('form', { name });
  await pick(ida, 'referral:ground', 'public-order', fields);
  await ida.type('record-form:reasons', WHY, fields);
  await checkStep(ida.page, 'disqualification-form');
  await ida.click(fields.getByRole('button', { name: textOf('app:form.save') }));
  await fields.waitFor({ state: 'detached' });
  await ida.page.getByText(textOf('referral:ground.public-order')).waitFor();

  const rita = await consoles.at('rita.representative', `/referrals/${referralId}`);
  await rita.getByRole('note').getByText('stricter than national law').waitFor();
  await checkStep(rita, 'disqualification-notice');
  await rita.getByRole('link', { name: textOf('referral:tab.justice') }).click();
  await rita.getByRole('button', { name: textOf('referral-justice:claim.add') }).click();
  await rita.getByText('Employment claim: 6 months, formerly about 3 months; check which applies (Unverified)').waitFor();

  const caseRef = await registerCase(system, {
    facts: { destinationCountry: 'AL', returnBasis: 'forced' },
    persons: [{ identity: form['identity'] }],
  });
  const { matchId } = await until(async () => (await system.get('ida.identifier', `/api/referrals/${referralId}/matches`)).body.items[0]);
  await add(`matches/${matchId}/answer`, { answer: 'same', reasons: WHY });
  await until(async () => {
    const { facts, openSafeguards } = (await caseOf(system, caseRef)).body;
    return facts.identificationStatus === 'reasonable-grounds' && JSON.stringify(openSafeguards).includes('SG-16');
  });
});

test('a second identifier confirms the dates of a refusal that was entered later, and can then reopen it', async () => {
  const { system } = consoles;
  const form = referralForm({ referredAt: '2026-02-02T09:00:00Z' });
  const { referralId } = (await system.send('fiona.responder', 'post', '/api/referrals', form)).body;
  const refusal = { step: 'initial', outcome: 'negative', reasons: WHY, happenedAt: '2026-02-05T09:00:00Z', notifiedOn: '2026-02-06' };
  await system.send('ivan.identifier', 'post', `/api/referrals/${referralId}/decisions`, refusal);

  const ida = new Caseworker(system, await consoles.at('ida.identifier', `/referrals/${referralId}/identification`, { width: 360 }));
  await ida.page.getByText(textOf('referral:dates.held')).waitFor();
  const name = textOf('referral:work.date-confirmation');
  await ida.click(ida.page.getByRole('button', { name }));
  const fields = ida.page.getByRole('form', { name });
  await ida.type('referral:dates.source', 'The signed letter in the paper file.', fields);
  await checkStep(ida.page, 'late-dates');
  await ida.click(fields.getByRole('button', { name: textOf('app:form.save') }));
  await ida.page.getByText('The time to request a review ended on').waitFor();
  await ida.page.getByRole('button', { name: textOf('referral:reopen') }).waitFor();
});
