import { writeFileSync } from 'node:fs';
import { asyncApiText } from './index.js';

/** Regenerates docs/asyncapi.json after a message has changed: `npm run asyncapi`. */
writeFileSync('docs/asyncapi.json', asyncApiText());
