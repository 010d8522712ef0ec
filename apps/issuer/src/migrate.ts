import 'reflect-metadata';
import { migrateService } from '@safeguard/persistence';
import { SCHEMA } from './database/index.js';

await migrateService('issuer', SCHEMA);
