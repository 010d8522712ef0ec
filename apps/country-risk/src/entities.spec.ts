import { entityMismatches, testDatabase } from '@safeguard/testing';
import { ENTITIES } from './entities.js';
import { MIGRATIONS } from './migrations/index.js';

test('entities match the migrated schema', async () => {
  const database = await testDatabase('country-risk', MIGRATIONS);
  try {
    expect(await entityMismatches(database.ownerUrl, ENTITIES)).toEqual([]);
  } finally {
    await database.drop();
  }
});
