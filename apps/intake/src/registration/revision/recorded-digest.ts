import { createHash } from 'node:crypto';
import type { Row } from './revision-rows.js';

/** Serialises a value as PostgreSQL prints jsonb, with shorter keys first. */
function jsonbText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(jsonbText).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const parts = Object.entries(value).filter(([, part]) => part !== undefined);
  parts.sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return `{${parts.map(([name, part]) => `${JSON.stringify(name)}: ${jsonbText(part)}`).join(', ')}}`;
}

const EVIDENCE = ['evidence_id', 'kind', 'outcome', 'issuer_role', 'valid_from', 'valid_until'] as const;
const text = (value: unknown): string => (typeof value === 'string' ? value : '');
const byText = (a: string, b: string): number => (a < b ? -1 : 1);

/** The lines whose digest is logged for a revision. `evidence` is what that revision added. */
export function recordedLines(revision: Row, evidence: readonly Row[]): string[] {
  const lines = evidence.map((row) => {
    const persons = (row['persons'] ?? []) as readonly string[];
    return [...EVIDENCE.map((name) => text(row[name])), persons.join(',')].join('|');
  });
  return [
    text(revision['salt']),
    jsonbText(revision['facts']),
    jsonbText(revision['persons']),
    `${text(revision['window_earliest'])}/${text(revision['window_latest'])}`,
    ...lines.sort(byText),
    jsonbText([revision['excluded_places'], revision['added_services'], revision['additive']]),
  ];
}

/**
 * Returns what the audit log stores for a revision: its evidence by kind and outcome, and one digest. The digest covers facts, persons,
 * travel window, evidence, places of risk, added services and the additive flag. `npm run audit -- verify` recomputes it from the tables.
 * `texts` are the digests of the encrypted text of written evidence.
 */
export function loggedRecord(
  revision: Row,
  evidence: readonly Row[],
): { readonly recorded: string; readonly evidence?: readonly string[]; readonly texts?: readonly string[] } {
  const recorded = createHash('sha256').update(recordedLines(revision, evidence).join('\n')).digest('hex');
  const kinds = evidence.map((row) => `${text(row['kind'])} ${text(row['outcome'])}`).sort(byText);
  const texts = evidence.flatMap((row) =>
    typeof row['sealed_text'] === 'string' ? [createHash('sha256').update(row['sealed_text'], 'base64').digest('hex')] : [],
  );
  return { recorded, ...(kinds.length > 0 && { evidence: kinds }), ...(texts.length > 0 && { texts }) };
}
