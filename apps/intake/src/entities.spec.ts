import { entityMismatches, testDatabase } from '@safeguard/testing';
import { SCHEMA } from './database/index.js';
import { ENTITIES } from './entities.js';

test('entities match the migrated schema', async () => {
  const database = await testDatabase('intake', SCHEMA);
  try {
    expect(await entityMismatches(database.ownerUrl, ENTITIES)).toEqual([]);
  } finally {
    await database.drop();
  }
});
