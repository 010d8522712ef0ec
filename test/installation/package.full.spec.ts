import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { documented, freeAddress, Shell } from './shell.js';

const MINUTES = 60_000;
const root = mkdtempSync(join(tmpdir(), 'safeguard-package-'));
const shells: Shell[] = [];
afterEach(() => Promise.all(shells.splice(0).map((shell) => shell.remove())));
afterAll(() => rmSync(root, { recursive: true }));

function emptyFolder(name: string): Shell {
  mkdirSync(join(root, name));
  const shell = new Shell(join(root, name));
  shells.push(shell);
  return shell;
}

async function expectDemonstration(shell: Shell): Promise<string> {
  const installed = () => readdirSync(join(shell.folder, 'node_modules/return-safeguard'), { recursive: true }).length;
  const before = installed();
  const output = await shell.start();
  expect(output).toContain(`Data: ${join(shell.folder, '.data')}`);
  expect(output).toContain('npx return-safeguard demo');
  expect(output).not.toMatch(/Installing|Building/);
  expect(await shell.run(documented('npx return-safeguard demo'))).toMatch(/olga\.officer approves revision[^]*Status: Approved/);
  const [address = ''] = /http:\/\/127\.0\.0\.1:\d+/.exec(output.slice(output.indexOf('is running'))) ?? [];
  expect(await (await fetch(address, { headers: { accept: 'text/html' } })).text()).toContain('/assets/');
  expect(installed()).toBe(before);
  return address;
}

/** Saves the record of an approved demonstration case, and the key to check it with, in a new folder. */
async function saveDecisionRecord(address: string, token: string): Promise<string> {
  const get = (path: string) => fetch(`${address}/api/${path}`, { headers: { authorization: `Bearer ${token.trim()}` } });
  const { items } = (await (await get('returns?state=approved')).json()) as { items: [{ caseRef: string }] };
  const { keys } = (await (await get('audit/intake/checkpoints')).json()) as { keys: [string] };
  const folder = mkdtempSync(join(root, 'court-'));
  const record = await until(async () => {
    const response = await get(`returns/${items[0].caseRef}/decision-record`);
    return response.ok ? Buffer.from(await response.arrayBuffer()) : undefined;
  });
  writeFileSync(join(folder, 'decision.zip'), record);
  writeFileSync(join(folder, 'intake.vkey'), keys[0]);
  return folder;
}

test(
  'the packed tarball reaches an approval, and init then replaces the demonstration',
  async () => {
    await new Shell(process.cwd()).run(`${documented('npm pack')} --pack-destination ${root}`);
    const shell = emptyFolder('from-tarball');
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    await shell.run(documented(`npm install ../return-safeguard-${version}.tgz`));
    expect(await shell.run('npx return-safeguard --version')).toBe(`${version}\n`);
    expect(await shell.try('npx return-safeguard reviews replay --all')).toEqual({
      status: 1,
      output: expect.stringMatching(/^There is no installation.*\n$/),
    });
    expect(await shell.run('npx return-safeguard rulebook check')).toContain('all conditions check');

    const address = await expectDemonstration(shell);
    const token = await shell.run('npx return-safeguard token mona.monitor');
    expect(token).toMatch(/^ey[\w-]+\.[\w-]+\.[\w-]+$/);
    const court = await saveDecisionRecord(address, token);
    await shell.stop();
    const command = join(shell.folder, 'node_modules/.bin/return-safeguard');
    expect(await new Shell(court).run(`${command} verify decision.zip --key intake.vkey`)).toMatch(/^VERIFIED: the approval/);
    expect(readdirSync(court)).toHaveLength(2);
    expect(await shell.run('npx return-safeguard reviews replay --all')).toMatch(
      /^[1-9]\d* reviews replayed, \d+ to the same bytes, 0 not/,
    );

    const init = `npx return-safeguard init --no-feeds --url ${await freeAddress()} --authority Ministry --country IT --monitor Ombudsman --smtp-url none`;
    expect(await shell.try(init)).toEqual({ status: 1, output: expect.stringContaining('holds a demonstration') });
    expect(await shell.run(`${init} --replace-demo`)).toContain('/invitation/');
    expect(await shell.run('npx return-safeguard reviews replay --all')).toMatch(/^0 reviews replayed/);
  },
  15 * MINUTES,
);

test(
  'an install from a git URL builds once, and reaches an approval',
  async () => {
    // A repository of the working tree, so that uncommitted changes are tested too.
    const repository = join(root, 'return-safeguard.git');
    const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8' }).split('\0');
    for (const file of files.filter((name) => name !== '' && existsSync(name))) cpSync(file, join(repository, file));
    await new Shell(repository).run('git init -q && git add -A && git -c user.name=Test -c user.email=test@example.org commit -qm Test');
    const shell = emptyFolder('from-git');
    await shell.run(
      documented('npm install git+https://example.org/return-safeguard.git').replace('https://example.org', `file://${root}`),
    );
    await expectDemonstration(shell);
  },
  30 * MINUTES,
);
