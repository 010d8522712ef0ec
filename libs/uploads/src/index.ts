export * from './read-workbook.js';
export * from './turns.js';
export * from './zip-entries.js';
