/** A row of a text file or a sheet. */
export interface TableRow {
  /** The row's number from 1, as a spreadsheet counts. */
  readonly number: number;
  /** What the cells show. A workbook's dates come as ISO 8601, and its rows end with their last filled cell. */
  readonly cells: readonly string[];
  /** Workbooks only: the cells without number formats and merging. */
  readonly stored?: readonly string[];
  /** Text files only: a cell contains a stray quotation mark, so the cells may have been split wrongly. */
  readonly hasStrayQuote?: boolean;
  readonly isHidden?: boolean;
  /** A cell has its value from a merged cell that begins in an earlier row. */
  readonly continuesMerge?: boolean;
  /** First and last index of each filled cell that is merged across columns. Its value is in the first. */
  readonly spans?: readonly (readonly [first: number, last: number])[];
}

/** Scores how much a row looks like the expected header, roughly as the number of recognised column names. */
export type HeaderScore = (cells: readonly string[]) => number;
