import { EventEmitter, once } from 'node:events';
import type { Page } from 'playwright-core';
import { caseOf, dayFrom, createReadyCase, recordEarlyRemoval } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';

/** Creates a case with confirmed support whose principal has already departed. */
export async function departedCaseRef(system: TestSystem): Promise<string> {
  const caseRef = await createReadyCase(system);
  await recordEarlyRemoval(system, caseRef);
  return caseRef;
}

/** Returns a flight with `name` as the reception contact. */
export function legsTo(system: TestSystem, name: string) {
  const day = dayFrom(system, 21);
  return [
    {
      ...{ from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 1' },
      ...{ departsLocal: `${day}T10:00`, departsZone: 'Europe/Vienna', arrivesLocal: `${day}T12:00`, arrivesZone: 'UTC' },
      contact: { name, organisation: 'ngo-harbour', phone: '+1 555 0100' },
    },
  ];
}

/** A colleague changes the case while a form on this page is being filled in. The user then reviews the change and continues. */
export async function changeConcurrently(system: TestSystem, page: Page, caseRef: string, body: object): Promise<void> {
  const { revision } = (await caseOf(system, caseRef)).body;
  const history = new EventEmitter();
  const isLetThrough = once(history, 'comes');
  await page.route('**/timeline?*', (route) => isLetThrough.then(() => route.continue()));
  expect((await system.send('sara.senior', 'patch', `/api/returns/${caseRef}`, body, revision as number)).status).toBe(200);
  // Changes that have not loaded yet cannot be marked as read.
  await page.getByRole('button', { name: 'I have reviewed the changes', disabled: true }).waitFor();
  history.emit('comes');
  await page.getByRole('button', { name: 'I have reviewed the changes' }).click();
}
