/** The guards for an objection, a stop or moratorium, a linked case and a failed pre-departure check. */
const HOLDS: readonly string[] = ['G-07', 'G-08', 'G-09', 'G-11'];

interface Summary {
  readonly state: string;
  readonly reasons: readonly string[];
  readonly progress: { readonly assessment: string };
}

/** Whether a blocked return lacks only answers and evidence. Users then read "Assessment in progress", not "Blocked". */
export const isBeingAssessed = ({ state, reasons, progress }: Summary): boolean =>
  state === 'blocked' && progress.assessment === 'in-progress' && !reasons.some((code) => HOLDS.includes(code));
