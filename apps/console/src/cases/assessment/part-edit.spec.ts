import {
  afterSaving,
  asSent,
  citationsOf,
  conflictsOf,
  NO_EDIT,
  textOf,
  withCitation,
  withoutCitation,
  withResolved,
  withText,
} from './part-edit.js';

const cited = (id: string) => ({ kind: 'passage' as const, id, quotation: id });
const stored = (text: Record<string, string>, ...ids: string[]) => ({ text, citations: ids.map(cited) });
const before = stored({ history: 'A', fears: 'B' }, 'old');
const typed = withText(NO_EDIT, before, 'history', 'A, mine');

test('keeps a colleague’s other fields and citations', () => {
  const theirs = stored({ history: 'A', fears: 'B, theirs' }, 'old', 'theirs');
  const edit = withoutCitation(withCitation(typed, cited('mine')), 'old');
  expect(conflictsOf(theirs, edit)).toEqual([]);
  expect(textOf(theirs, edit)).toEqual({ history: 'A, mine', fears: 'B, theirs' });
  expect(citationsOf(theirs, edit).map(({ id }) => id)).toEqual(['theirs', 'mine']);
});

test('a colleague’s text in the same field stays a conflict, however much is typed, until the user chooses', () => {
  const theirs = stored({ history: 'A, theirs' });
  const more = withText(typed, theirs, 'history', 'A, mine and more');
  expect([conflictsOf(theirs, more), conflictsOf(theirs, withText(NO_EDIT, undefined, 'history', 'New'))]).toEqual([
    ['history'],
    ['history'],
  ]);
  expect(conflictsOf(theirs, withResolved(more, theirs, 'history', 'Both'))).toEqual([]);
});

test('the user’s own text is no conflict after a lost response', () => {
  const more = withText(asSent(typed, before), before, 'history', 'A, mine and more');
  expect([conflictsOf(before, more), conflictsOf(stored({ history: 'A, mine' }), more)]).toEqual([[], []]);
});

test('keeps only what was changed while the part was being saved', () => {
  const sent = asSent(withCitation(typed, cited('mine')), before);
  const saved = stored({ history: 'A, mine', fears: 'B' }, 'old', 'mine');
  expect(afterSaving(sent, saved)).toBeUndefined();
  const left =
    afterSaving(withoutCitation(withText(withText(sent, before, 'history', 'A'), before, 'fears', 'C'), 'mine'), saved) ?? NO_EDIT;
  expect([textOf(saved, left), conflictsOf(saved, left), citationsOf(saved, left)]).toEqual([
    { history: 'A', fears: 'C' },
    [],
    [cited('old')],
  ]);
});
