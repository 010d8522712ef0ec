import { ACT_KIND_CODES } from '../../case/act/act-kind.js';
import { retractionRefusal } from './retraction-refusal.js';

const senior = { userId: 'sara', organisation: 'authority-north', isMonitor: false, isSenior: true, authority: 'authority-north' };
const officer = { ...senior, isSenior: false };
const monitor = { userId: 'mona', organisation: 'monitor-rapporteur', isMonitor: true, isSenior: false, authority: 'authority-north' };
const act = (kind: string, organisation = 'authority-north', retracted = false) => ({
  kind,
  recordedBy: 'olga',
  organisation,
  retracted,
});

test('only the side that lodged an objection can retract it', () => {
  expect(retractionRefusal(act('object', 'monitor-rapporteur'), monitor)).toBeNull();
  expect(retractionRefusal(act('object', 'monitor-rapporteur'), senior)).toBe('not-own-side');
});

test('an invited user can retract their own actions, but not those of a colleague', () => {
  const lawyer = { userId: 'olga', organisation: 'legal-aid', isMonitor: false, isSenior: false, authority: 'authority-north' };
  expect(retractionRefusal(act('object', 'legal-aid'), lawyer)).toBeNull();
  expect(retractionRefusal(act('object', 'legal-aid'), { ...lawyer, userId: 'accomplice' })).toBe('not-own-side');
});

test('a stop, a withdrawal and a retraction cannot be retracted', () => {
  for (const kind of ['stop', 'withdraw', 'retract', 'submit', 'no-such-kind'])
    expect(retractionRefusal(act(kind), senior)).toBe('not-retractable');
});

test('only a senior officer of the authority can retract an action that a decision rests on', () => {
  expect(retractionRefusal(act('approve'), officer)).toBe('senior-required');
  expect(retractionRefusal(act('approve'), senior)).toBeNull();
  expect(retractionRefusal(act('approve'), { ...senior, authority: 'authority-south' })).toBe('not-own-side');
  expect(retractionRefusal(act('recheck'), officer)).toBeNull();
});

test('an action cannot be retracted twice', () => {
  for (const kind of ACT_KIND_CODES) expect(retractionRefusal(act(kind, 'authority-north', true), senior)).not.toBeNull();
});
