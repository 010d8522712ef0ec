import { readyFrom } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from './support-need.js';

/**
 * Returns the services that cannot be ready within the travel window. Partners may still confirm them, but get less notice than they need.
 */
export function shortNotice(need: SupportNeed, today: string): { readonly code: ServiceCode; readonly readyFrom: string }[] {
  const { window } = need;
  if (window === null) return [];
  return need.services.map(({ code }) => ({ code, readyFrom: readyFrom(code, today) })).filter((each) => each.readyFrom > window.latest);
}
