import { existsSync, readdirSync, readFileSync } from 'node:fs';

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> };
const DOCUMENTING_FILES = [
  'README.md',
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' })
    .map((name) => `docs/${name}`)
    .filter((file) => file.endsWith('.md') && /npm (run|start|test)\b/.test(readFileSync(file, 'utf8'))),
  'deploy/local/runtime/summary.mjs',
  'deploy/local/start.mjs',
  'deploy/local/runtime/running-system.mjs',
  '.ci/run',
];

describe('documented commands', () => {
  test.each(DOCUMENTING_FILES)('in %s exist', (file) => {
    const text = readFileSync(file, 'utf8');
    const run = [...text.matchAll(/npm run (?:-s )?([a-z](?:[a-z:-]*[a-z])?)/g)].map((match) => match[1] ?? '');
    const short = [...text.matchAll(/npm (start|test)\b/g)].map((match) => match[1] ?? '');
    for (const name of [...run, ...short]) expect({ name, known: name in scripts }).toEqual({ name, known: true });
    expect(run.length + short.length).toBeGreaterThan(0);
  });

  test.each(Object.entries(scripts))('npm run %s names a file that exists', (_name, command) => {
    for (const [, file = ''] of command.matchAll(/node (\S+\.mjs)/g)) expect(() => readFileSync(file)).not.toThrow();
  });

  test('npm run demo needs a build only for its last two stories, because a Docker Compose clone has no build', () => {
    const demo = readFileSync('deploy/local/demo.mjs', 'utf8');
    expect(demo.match(/\/dist\/[\w/.-]+/g)).toEqual(['/dist/apps/demonstration/src/story.command.js']);
    expect(demo).toContain('if (!existsSync(program)) return');
  });

  test('nest build and nest start know every program', () => {
    const { projects } = JSON.parse(readFileSync('nest-cli.json', 'utf8')) as {
      projects: Record<string, { type: string; sourceRoot: string; compilerOptions: { tsConfigPath: string } }>;
    };
    const programs = readdirSync('apps').filter((name) => existsSync(`apps/${name}/src/main.ts`));
    const known = Object.entries(projects).filter(([, { type }]) => type === 'application');
    expect(known.map(([name]) => name).sort()).toEqual(programs.sort());
    for (const { sourceRoot, compilerOptions } of Object.values(projects))
      expect([sourceRoot, compilerOptions.tsConfigPath].filter((path) => !existsSync(path))).toEqual([]);
  });
});
