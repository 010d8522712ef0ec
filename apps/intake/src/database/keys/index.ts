import { readSchema } from '@safeguard/persistence';
import type { Schema } from '@safeguard/persistence';

export const SCHEMA: Schema = readSchema({
  folder: new URL('./', import.meta.url),
  libraries: [],
  roles: ['intake_keys_app'],
});
