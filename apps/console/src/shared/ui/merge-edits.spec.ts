import { mergeFacts, mergeFields, mergeList } from './merge-edits.js';

test.each([
  ['a', 'ab', 'ac', 'abc'],
  ['a', '', 'ac', 'c'],
  ['a', 'ab', '', 'b'],
  ['a', 'ab', 'ab', 'ab'],
])('a list that was "%s", is edited to "%s" and is now "%s" is sent as "%s"', (was, edited, now, sent) => {
  expect(mergeList(was.split(''), edited.split(''), now.split('')).join('')).toBe(sent);
});

test.each([[[]], [[{ place: 'AL-02' }]]])(
  'a place that was given a reason is sent once, with that reason, when the current list is %j',
  (now) => {
    const edited = [{ place: 'AL-02', reason: 'His bar.' }];
    expect(mergeList<{ place: string }>([{ place: 'AL-02' }], edited, now, ({ place }) => place)).toEqual(edited);
  },
);

test("an untouched field keeps a colleague's value, and a cleared field stays empty", () => {
  const sent = mergeFields({ phone: '1', safeWay: '' }, { phone: '', safeWay: '' }, { phone: '1', safeWay: 'Never call.' });
  expect(sent).toEqual({ phone: '', safeWay: 'Never call.' });
});

test('only edited facts are sent, and clearing a list removes only the entries that the user saw', () => {
  const was = { transitCountries: ['RS'], languages: ['sq'] };
  const edited = { transitCountries: 'unknown', languages: 'unknown', gender: 'female' };
  expect(mergeFacts(was, edited, { ...was, transitCountries: ['RS', 'ME'], yearsAway: 2 })).toEqual({
    ...edited,
    transitCountries: ['ME'],
  });
});
