import { spawnSync } from 'node:child_process';

test('a mistyped option exits with 2 (could not check), not with 1 (finding)', () => {
  const command = ['dist/libs/audit/src/verify/audit.command.js', 'verify', '--databse', 'x'];
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/^Unknown option '--databse'.*\nreturn-safeguard audit/)]);
});

test('a second file after one --kept is rejected, not ignored', () => {
  const command = ['dist/libs/audit/src/verify/audit.command.js', 'verify', '--kept', 'a1.checkpoint', 'a2.checkpoint'];
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringContaining('1 of the arguments belong to no option')]);
});
