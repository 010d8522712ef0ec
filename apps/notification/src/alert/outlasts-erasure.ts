/**
 * Whether an alert is kept although it arrives after its person's erasure. This holds for a lost message (AL-33) and for a partner's duty
 * to delete data (AL-15). It also holds for a report that the person is not safe (AL-19), because the partner was promised an alarm. The
 * input may be a dead letter with arbitrary content.
 */
export function outlastsErasure({ code, reasons }: { readonly code?: unknown; readonly reasons?: unknown }): boolean {
  const hasReason = (reason: string): boolean => Array.isArray(reasons) && reasons.includes(reason);
  return code === 'AL-33' || (code === 'AL-15' && hasReason('handover-over')) || (code === 'AL-19' && hasReason('not-safe'));
}
