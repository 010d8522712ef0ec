import { factsOver, fieldsOver, listOver } from './merge-edits.js';

test.each([
  ['a', 'ab', 'ac', 'abc'],
  ['a', '', 'ac', 'c'],
  ['a', 'ab', '', 'b'],
  ['a', 'ab', 'ab', 'ab'],
])('a list that was "%s", is typed "%s" and is now "%s" is sent as "%s"', (was, typed, now, sent) => {
  expect(listOver(was.split(''), typed.split(''), now.split('')).join('')).toBe(sent);
});

test.each([[[]], [[{ place: 'AL-02' }]]])('a place that was given a reason is sent once and with it, over %j', (now) => {
  const typed = [{ place: 'AL-02', reason: 'His bar.' }];
  expect(listOver<{ place: string }>([{ place: 'AL-02' }], typed, now, ({ place }) => place)).toEqual(typed);
});

test('a field that was not touched is as a colleague left it; one that was emptied is empty', () => {
  const sent = fieldsOver({ phone: '1', safeWay: '' }, { phone: '', safeWay: '' }, { phone: '1', safeWay: 'Never call.' });
  expect(sent).toEqual({ phone: '', safeWay: 'Never call.' });
});

test('of facts only those that were typed are sent, and who empties a list takes out only what they saw', () => {
  const was = { transitCountries: ['RS'], languages: ['sq'] };
  const typed = { transitCountries: 'unknown', languages: 'unknown', gender: 'female' };
  expect(factsOver(was, typed, { ...was, transitCountries: ['RS', 'ME'], yearsAway: 2 })).toEqual({ ...typed, transitCountries: ['ME'] });
});
