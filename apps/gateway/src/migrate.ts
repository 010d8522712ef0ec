import 'reflect-metadata';
import { migrateService } from '@safeguard/persistence';
import { MIGRATIONS } from './migrations/index.js';

await migrateService('gateway', MIGRATIONS);
