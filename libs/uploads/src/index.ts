export type { SheetCell } from './workbook/cell-value.js';
export * from './workbook/read-workbook.js';
export * from './workbook/refused-workbook.js';
export * from './zip-entries.js';
