import { MOST_RENEWED_CASES, RiskReviewsRenewed } from '@safeguard/contracts';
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

/** Far beyond what any message declares. */
const DEEPEST = 32;

/** Null for what lies deeper: JSON is read to any depth, but writing it overflows the stack. */
function cutOff(value: unknown, levels = DEEPEST): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (levels === 0) return null;
  if (Array.isArray(value)) return value.map((item) => cutOff(item, levels - 1));
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, cutOff(member, levels - 1)]));
}

/**
 * A message about many cases lies as one letter for each: then every authority hears of its own, an erasure finds what is its person's, and
 * the one case that is broken keeps no other from being sent again. What cannot be taken apart stays whole.
 */
export function lettersByCase<L extends Letter>(letter: L): L[] {
  if (letter.type !== RiskReviewsRenewed.type) return [letter];
  const fields = cutOff(fieldsOf(letter.body)) as Readonly<Record<string, unknown>>;
  const cases: readonly unknown[] = Array.isArray(fields['cases']) ? fields['cases'] : [];
  const refs = cases.flatMap((one) => (isRecord(one) ? (caseOf(one['caseRef']) ?? []) : []));
  if (refs.length === 0 || refs.length !== cases.length || refs.length > MOST_RENEWED_CASES) return [letter];
  const headers = JSON.parse(letter.headers) as object;
  return refs.map((caseRef, index) => {
    // Under one id the inbox would take the first that is sent again for all of them.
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
