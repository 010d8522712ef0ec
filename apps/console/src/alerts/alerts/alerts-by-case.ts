import { SEVERITIES } from '@safeguard/vocabulary/alerts';
import type { components } from '../../shared/api/schema.js';

type Groupable = Pick<components['schemas']['AlertView'], 'alertId' | 'caseRef' | 'count' | 'severity'>;

/** Returns the case that an alert concerns, or null if it covers many cases. */
export const caseOf = ({ caseRef, count }: Groupable): string | null => (count > 1 ? null : caseRef);

/**
 * Groups alerts by case, in the order of each case's first alert. A group lists each alert once, most severe first. Other alerts form
 * groups of one.
 */
export function byCase<A extends Groupable>(alerts: readonly A[]): { key: string; alerts: [A, ...A[]] }[] {
  const groups = new Map<string, [A, ...A[]]>();
  for (const alert of new Map(alerts.map((each) => [each.alertId, each])).values()) {
    const key = caseOf(alert) ?? alert.alertId;
    groups.set(key, [...(groups.get(key) ?? []), alert] as [A, ...A[]]);
  }
  const rank = ({ severity }: A): number => SEVERITIES.indexOf(severity);
  return [...groups].map(([key, own]) => ({ key, alerts: own.sort((one, other) => rank(other) - rank(one)) }));
}
