import { tellsOfDanger } from './letter.js';
import type { Letter } from './letter.js';

test.each([
  ['concern', { safety: 'unknown' }, true],
  ['arrival', { condition: 'concern' }, true],
  ['arrival', { condition: 'safe' }, false],
  ['arrival', { condition: 'safe', handoverAccepted: false }, true],
  ['arrival', { condition: 'not-met', handoverAccepted: false }, false],
  ['follow-up', { contact: 'call', safety: 'harmed', retrafficking: 'none' }, true],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'suspected' }, true],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'none' }, false],
  ['follow-up', { contact: 'call', safety: 'safe', retrafficking: 'none', action: 'protection-transfer' }, true],
  ['follow-up', { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' }, false],
])('a letter to %s that says %j goes first, and gives way to no later one: %s', (to, body, isDanger) => {
  expect(tellsOfDanger({ to, id: '1', body } as Letter)).toBe(isDanger);
});
