import { globSync, readFileSync } from 'node:fs';
import { readLock, withoutTools } from './lock-file.mjs';

test('leaves out the tools and what only they need, and keeps what the build shares with them', () => {
  const { packages } = withoutTools({
    packages: {
      '': { dependencies: { pg: '1' }, devDependencies: { jest: '1', typescript: '1', vite: '1' } },
      'node_modules/pg': { peerDependencies: { typescript: '1' }, peerDependenciesMeta: { typescript: { optional: true } } },
      'node_modules/typescript': { devOptional: true },
      'node_modules/jest': { dev: true, dependencies: { expect: '1', shared: '1', colours: '1' } },
      'node_modules/expect': { dev: true },
      'node_modules/colours': { dev: true },
      'node_modules/shared': { dev: true },
      'node_modules/vite': { dev: true, dependencies: { shared: '1', colours: '2' }, peerDependencies: { absent: '1' } },
      'node_modules/vite/node_modules/colours': { dev: true },
    },
  });
  expect(packages['']).toEqual({ dependencies: { pg: '1' }, devDependencies: { vite: '1' } });
  expect(Object.keys(packages)).toEqual([
    '',
    'node_modules/pg',
    'node_modules/shared',
    'node_modules/vite',
    'node_modules/vite/node_modules/colours',
  ]);
});

test('keeps every package that the console and the build import', () => {
  const sources = globSync(['apps/console/*.ts', 'apps/console/src/**/*.{ts,tsx}', 'deploy/local/{build,runtime,servers}/*.mjs'], {
    exclude: ['**/*.{spec,d}.{ts,tsx}'],
  });
  const imports = sources.flatMap((file) => [...readFileSync(file, 'utf8').matchAll(/(?:from |import\(?) ?'((?:@[\w-]+\/)?[\w-]+)/g)]);
  const imported = new Set(imports.map(([, name = '']) => `node_modules/${name}`));
  const lock = readLock('.');
  const { packages: kept } = withoutTools(lock);
  expect(imported).toContain('node_modules/react');
  expect([...imported].filter((path) => path in lock.packages && !(path in kept))).toEqual([]);
});
