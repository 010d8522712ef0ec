import { ROLES } from '@safeguard/vocabulary/process';
import { AREAS } from '../areas.js';
import { homeOf, openTo } from '../shared/app/area.js';
import { menuOf } from './menu-entries.js';

test.each(ROLES)('the menu of a %s has at most ten entries', (role) => {
  const entries = menuOf(openTo([role], AREAS), undefined).flatMap((group) => group.entries);
  expect(entries.length).toBeLessThanOrEqual(10);
});

test('each role opens on its own work', () => {
  expect(Object.fromEntries(ROLES.map((role) => [role, homeOf(openTo([role], AREAS), [role])]))).toEqual({
    officer: '/returns',
    'senior-officer': '/returns',
    identifier: '/referrals',
    'first-responder': '/refer',
    representative: '/returns',
    guardian: '/returns',
    counsellor: '/returns',
    'partner-caseworker': '/requests',
    'partner-coordinator': '/requests',
    'partner-liaison': '/requests',
    monitor: '/alerts',
    analyst: '/countries',
    operator: '/system',
    auditor: '/record',
    dpo: '/retention',
  });
});
