import { spawnSync } from 'node:child_process';

/** Returns what the terminal shows for one step. */
function shown(work: string): string {
  const code = `
    import { step } from ${JSON.stringify(new URL('./progress.mjs', import.meta.url))};
    await step('Baking', ${work}).catch(({ message }) => console.log('raised', message));`;
  return spawnSync(process.execPath, ['--input-type=module', '-e', code], { encoding: 'utf8' }).stdout;
}

test('a step of more than a second shows its activity and duration, and a shorter step shows nothing', () => {
  expect(shown('async () => 1')).toBe('');
  const lines = shown(`async (doing) => { doing('the dough rises'); await new Promise((go) => setTimeout(go, 1_200)); }`).split('\n');
  expect(lines).toEqual(['  … Baking: the dough rises', expect.stringMatching(/^ {2}✓ Baking 1\.\d s$/), '']);
});

test('a failed step is always shown, and its error is rethrown', () => {
  expect(shown(`async () => { throw new Error('no flour'); }`)).toMatch(/^ {2}✗ Baking 0\.\d s\nraised no flour\n$/);
});
