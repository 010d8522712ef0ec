/**
 * All that is kept of what comes after the erasure of its person: that word of it was lost somewhere, that a partner has to delete too, and
 * that a partner says she is not safe, which has been answered that the alarm is raised. Asked of dead letters too, which may hold anything.
 */
export function outlastsErasure({ code, reasons }: { readonly code?: unknown; readonly reasons?: unknown }): boolean {
  const says = (reason: string): boolean => Array.isArray(reasons) && reasons.includes(reason);
  return code === 'AL-33' || (code === 'AL-15' && says('handover-over')) || (code === 'AL-19' && says('not-safe'));
}
