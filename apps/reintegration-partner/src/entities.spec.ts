import { entityMismatches, testDatabase } from '@safeguard/testing';
import { ENTITIES } from './entities.js';
import { SCHEMA } from './database/index.js';

test('entities match the migrated schema', async () => {
  const database = await testDatabase('reintegration-partner', SCHEMA);
  try {
    expect(await entityMismatches(database.ownerUrl, ENTITIES)).toEqual([]);
  } finally {
    await database.drop();
  }
});
