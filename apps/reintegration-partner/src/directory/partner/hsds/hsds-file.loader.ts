import { Problem, readJson } from '@safeguard/platform';
import { isPackage, readPackage } from './hsds-package.loader.js';
import { checkLimit, OversizedFile } from './import-limits.js';
import { readOrganizations } from './read-organizations.js';
import type { ReadOrganizations } from './read-organizations.js';

const [QUOTE, BACKSLASH, COMMA, COLON, LIST, LIST_END, OBJECT, OBJECT_END] = Buffer.from('"\\,:[]{}');

/** Organisations of a file in either form. One beyond a limit is `too-large` 413: nothing of it is taken. */
export function readHsdsFile(bytes: Buffer): ReadOrganizations {
  try {
    if (isPackage(bytes)) return readOrganizations(readPackage(bytes));
    checkParts(bytes);
    return readOrganizations(readJson(bytes));
  } catch (error) {
    throw error instanceof OversizedFile ? new Problem('too-large', 413, error.message) : error;
  }
}

/** What JSON is built of costs far more memory than its text, and most where it stands side by side: `readJson` holds that twice more. */
function checkParts(json: Buffer): void {
  const around: number[] = [];
  const names = new Set<string>();
  let [parts, members, inString, partAt] = [0, 0, false, 0];
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    if (byte === QUOTE) inString = !inString;
    else if (inString) at += byte === BACKSLASH ? 1 : 0;
    else if (byte === COLON) {
      checkLimit('different names of members', names.add(json.toString('latin1', partAt, at)).size);
      partAt = at + 1;
    } else if (byte === LIST_END || byte === OBJECT_END) members = around.pop() ?? 0;
    else if (byte === COMMA || byte === LIST || byte === OBJECT) {
      partAt = at + 1;
      if (byte !== COMMA) around.push(members);
      checkLimit('parts of JSON', (parts += 1));
      checkLimit('members of a list or object and of those around it', (members += 1));
    }
  }
}
