#!/usr/bin/env node
/** The `return-safeguard` executable. The command itself is in apps/cli; in a clone, this builds it first. */
import './build/check-node.mjs';
import { bringUpToDate, WITHOUT_TOOLS } from './install.mjs';

try {
  await bringUpToDate(console.error, WITHOUT_TOOLS);
} catch (error) {
  console.error(error.message);
  process.exit(1);
}
await import(new URL('../../dist/apps/cli/src/return-safeguard.command.js', import.meta.url).href);
