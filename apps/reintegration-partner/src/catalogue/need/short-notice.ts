import { readyFrom } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from './support-need.js';

/** Services that the whole window is too early for: partners may still say yes, but need more notice than they get. */
export function shortNotice(need: SupportNeed, today: string): { readonly code: ServiceCode; readonly readyFrom: string }[] {
  const { window } = need;
  if (window === null) return [];
  return need.services.map(({ code }) => ({ code, readyFrom: readyFrom(code, today) })).filter((each) => each.readyFrom > window.latest);
}
