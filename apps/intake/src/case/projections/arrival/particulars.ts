/** Who reported, and what was found: not for every reader of the case, and not stored once it is erased. `unlink_case` names them too. */
export const PARTICULARS: readonly string[] = ['organisation', 'safety', 'retrafficking', 'action', 'somebodyMissing'];
