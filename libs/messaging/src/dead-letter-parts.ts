import { MAX_RENEWED_CASES, RiskReviewsRenewed } from '@safeguard/contracts';
import { isRecord, newId } from '@safeguard/platform';
import { caseOf, fieldsOf } from './dead-letter-alert.js';

interface Letter {
  readonly deadLetterId: string;
  readonly deathKey: string;
  readonly messageId: string | null;
  readonly type: string;
  /** JSON. */
  readonly headers: string;
  readonly body: Buffer;
}

/** The maximum nesting depth, which far exceeds the depth of any declared message. */
const MAX_DEPTH = 32;

/** Replaces values nested below the depth limit with null. JSON can be parsed to any depth, but serialising it overflows the stack. */
function limitDepth(value: unknown, levels = MAX_DEPTH): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (levels === 0) return null;
  if (Array.isArray(value)) return value.map((item) => limitDepth(item, levels - 1));
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, limitDepth(member, levels - 1)]));
}

/**
 * Splits a message about many cases into one dead letter per case. Each authority is then alerted about its own cases, an erasure can find
 * its case, and one broken case does not block replaying the others. A message that cannot be split stays whole.
 */
export function splitByCase<L extends Letter>(letter: L): L[] {
  if (letter.type !== RiskReviewsRenewed.type) return [letter];
  const fields = limitDepth(fieldsOf(letter.body)) as Readonly<Record<string, unknown>>;
  const cases: readonly unknown[] = Array.isArray(fields['cases']) ? fields['cases'] : [];
  const refs = cases.flatMap((one) => (isRecord(one) ? (caseOf(one['caseRef']) ?? []) : []));
  if (refs.length === 0 || refs.length !== cases.length || refs.length > MAX_RENEWED_CASES) return [letter];
  const headers = JSON.parse(letter.headers) as object;
  return refs.map((caseRef, index) => {
    // Each part needs its own id. Otherwise the inbox would treat all but the first replayed part as duplicates.
    const messageId = newId();
    return {
      ...letter,
      deadLetterId: newId(),
      deathKey: `${letter.deathKey}:${String(index)}`,
      messageId,
      headers: JSON.stringify({ ...headers, 'cloudEvents:id': messageId, 'cloudEvents:subject': caseRef }),
      body: Buffer.from(JSON.stringify({ ...fields, cases: [cases[index]] })),
    };
  });
}
