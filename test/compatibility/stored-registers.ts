import { previewRegister } from './register-upload.js';
import type { StoredInstallation } from './stored-installation.js';

/** Tests for the imports of fixture-register.ts. */
export function testRegisters(installation: StoredInstallation): void {
  const { uploads, mappings, changes } = installation.expected.registers;

  test('the saved mapping and the sources read as they were stored', () => installation.expectAsStored(mappings));

  test('a stored change from the register is still pending', () =>
    installation.expectAsStored(changes, ['anotherPerson', 'beingAssessed']));

  test.each<{ entry: string; query: string }>(uploads)('sending $entry again finds its cases unchanged', async ({ entry, query }) => {
    const { rows, update } = await previewRegister(installation.system, query, installation.bytes(entry));
    expect({ rows, update }).toMatchObject({ rows: { refused: 0, known: rows.read }, update: { changed: 0, missing: 0 } });
    expect(rows.read).toBeGreaterThan(0);
  });
}
