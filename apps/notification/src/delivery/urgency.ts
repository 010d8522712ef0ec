import type { Content } from '../text/notice.js';

/** The lowest value is sent first. It is stored with each delivery. */
export const URGENCY = { critical: 0, urgent: 1, usual: 2 } as const;

export function urgencyOf(content: Content): number {
  if (content.kind === 'digest') return URGENCY.usual;
  if (content.severity === 'critical') return URGENCY.critical;
  return content.severity === 'high' || content.kind === 'escalated' ? URGENCY.urgent : URGENCY.usual;
}
