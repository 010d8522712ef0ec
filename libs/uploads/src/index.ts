export * from './read-workbook.js';
export * from './zip-entries.js';
