import { EncryptedStorage, UNSENT } from '../ui/encrypted-storage.js';
import { reportsDanger } from './queued-report.js';
import type { QueuedMessage } from './queued-report.js';

test.each([
  ['concern', { safety: 'unknown' }, true],
  ['arrival', { condition: 'concern' }, true],
  ['arrival', { condition: 'safe' }, false],
  ['arrival', { condition: 'safe', handoverAccepted: false }, true],
  ['arrival', { condition: 'not-met', handoverAccepted: false }, false],
  ['follow-up', { contact: 'call', safety: 'harmed', retrafficking: 'none' }, true],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'suspected' }, true],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'none' }, false],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'none', action: 'protection-transfer' }, true],
  ['follow-up', { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' }, false],
])('a message to %s with %j is sent first and never replaced by a later one: %s', (to, body, isDanger) => {
  expect(reportsDanger({ to, id: '1', body } as QueuedMessage)).toBe(isDanger);
});

/** A minimal IndexedDB stub that supports storing and reading. */
function device() {
  const records = new Map<string, unknown>();
  const addEventListener = (event: string, listener: () => void): void => {
    if (['success', 'complete'].includes(event)) listener();
  };
  const answer = (result: unknown) => ({ result, addEventListener });
  const store = {
    transaction: { addEventListener },
    put: (value: unknown, name: string) => answer(records.set(name, value)),
    getAllKeys: () => answer([...records.keys()]),
    getAll: () => answer([...records.values()]),
  };
  return { open: () => answer({ transaction: () => ({ objectStore: () => store }) }) };
}
afterAll(() => {
  Reflect.deleteProperty(globalThis, 'indexedDB');
});

test('a message whose encryption key was replaced is reported as unreadable, and only to its author', async () => {
  Object.assign(globalThis, { indexedDB: device() });
  const storageFor = (mark: string, ...keys: string[]) =>
    new EncryptedStorage(
      keys.map((key) => btoa(key.repeat(32))),
      mark,
    );
  await storageFor('her', 'a').save(`${UNSENT}concern 1`, {});
  await storageFor('her', 'a').save('draft 1', {});
  expect(await storageFor('her', 'b').unreadable(UNSENT)).toEqual([`${UNSENT}concern 1`]);
  expect(await storageFor('colleague', 'c').unreadable(UNSENT)).toEqual([]);
  expect(await storageFor('her', 'b', 'a').unreadable(UNSENT)).toEqual([]);
  expect((await storageFor('her', 'b', 'a').all(UNSENT)).size).toBe(1);
});
