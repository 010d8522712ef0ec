import { isSigned, parseNote } from '../note/note.js';
import type { VerifierKey } from '../note/verifier-key.js';
import { RECORD_FILES, sha256 } from '@safeguard/contracts';
import type { RecordFault, RecordFiles } from '@safeguard/contracts';

/**
 * The manifest's first line. A checkpoint begins with the log's name and a number, so a manifest and a checkpoint cannot be mistaken for
 * each other.
 */
const HEADER = 'return-safeguard/decision-record@v1';

/** The text that the log's key signs: each file's SHA-256 and name, as `sha256sum` writes them. */
export const manifestText = (files: RecordFiles): string =>
  [HEADER, ...[...files].map(([name, content]) => `${sha256(content)}  ${name}`), ''].join('\n');

/** Checks the signature, and that the record holds exactly the listed files, unchanged. */
export function manifestFaults(files: RecordFiles, keys: readonly VerifierKey[]): RecordFault[] {
  const { manifest } = RECORD_FILES;
  const content = files.get(manifest);
  if (content === undefined) return [{ file: manifest, fault: 'is missing' }];
  const note = parseNote(content.toString());
  const [header, ...lines] = note?.text.trimEnd().split('\n') ?? [];
  if (note?.signatures.length !== 1 || header !== HEADER || !isSigned(note, keys))
    return [{ file: manifest, fault: 'was changed, or was not signed with the given key' }];
  const listed = new Map(lines.map((line) => [line.slice(66), line.slice(0, 64)]));
  return [...new Set([...listed.keys(), ...files.keys()])].flatMap((file) => {
    const found = files.get(file);
    if (found === undefined) return [{ file, fault: 'is missing' }];
    if (file === manifest || listed.get(file) === sha256(found)) return [];
    return [{ file, fault: listed.has(file) ? 'was changed' : 'was added' }];
  });
}
