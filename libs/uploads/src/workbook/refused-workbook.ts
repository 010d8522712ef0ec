/** Why a workbook is not read. The message quotes nothing of it. */
export class RefusedWorkbook extends Error {
  constructor(
    readonly rule: 'xlsx' | 'xlsx-size',
    detail: string,
  ) {
    super(detail);
  }
}

export const unreadable = (why: string): RefusedWorkbook => new RefusedWorkbook('xlsx', `the workbook cannot be read: ${why}`);
export const tooLarge = (what: string): RefusedWorkbook => new RefusedWorkbook('xlsx-size', `${what}: send it as CSV`);
