import { conflictsOf, editsAfter, NO_EDITS } from './edits.js';

const opened = { contact: 'none', dependants: '0' };

test('only edited fields are stored, so that the other fields show the record’s current values', () => {
  const edits = editsAfter(NO_EDITS, opened, { ...opened, dependants: '2' });
  expect(edits.typed).toEqual({ dependants: '2' });
  expect(conflictsOf(edits, { ...opened, contact: 'sister' })).toEqual({});
});

test('a colleague’s change to an edited field is a conflict, also after more typing', () => {
  const changed = { ...opened, dependants: '1' };
  const edits = editsAfter(editsAfter(NO_EDITS, opened, { ...opened, dependants: '2' }), changed, { ...opened, dependants: '3' });
  expect(conflictsOf(edits, changed)).toEqual({ dependants: '1' });
  expect(conflictsOf(edits, { ...opened, dependants: '3' })).toEqual({});
});
