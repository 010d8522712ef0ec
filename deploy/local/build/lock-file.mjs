/** Reads `package-lock.json`: which package needs which, and which of them `npm start` needs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Development dependencies that neither the build nor a running system loads. One that is missing here only slows the first start. */
const TOOLS = [
  /^@types\/|^typescript7?$|^openapi-typescript$|^@nestjs\/cli$/,
  /^ox(lint|fmt)|^knip$|^dependency-cruiser$/,
  /^(jest|supertest|fast-check|playwright-core|axe-core|@nestjs\/testing)$/,
  /^(@asyncapi\/parser|dockerfile-utils|github-slugger|marked|read-excel-file|unpdf)$/,
];

export const readLock = (root) => JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));

/** Where Node finds a package from `path`: in the nearest `node_modules` that has it. */
function found(packages, path, name) {
  if (path === '') return `node_modules/${name}`;
  const below = `${path}/node_modules/${name}`;
  return below in packages ? below : found(packages, path.split('/node_modules/').slice(0, -1).join('/node_modules/'), name);
}

/** The paths of the locked packages that the package at `path` uses directly, apart from the peers named in `except`. */
export function neededBy(packages, path, except = []) {
  const { dependencies, optionalDependencies, peerDependencies } = packages[path];
  const peers = Object.keys(peerDependencies ?? {}).filter((name) => !except.includes(name));
  const names = new Set([...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]);
  return [...names].map((name) => found(packages, path, name)).filter((each) => each in packages);
}

/** npm does not install these for their own sake. */
const optionalPeersOf = ({ peerDependenciesMeta = {} }) =>
  Object.keys(peerDependenciesMeta).filter((name) => peerDependenciesMeta[name].optional);

/** The lock without the tools for tests and checks, and without the packages that only they need. */
export function withoutTools({ packages, ...lock }) {
  const own = packages[''];
  const forBuild = Object.entries(own.devDependencies ?? {}).filter(([name]) => !TOOLS.some((tool) => tool.test(name)));
  const forProduction = Object.keys(packages).filter((path) => !packages[path].dev && !packages[path].devOptional);
  const needed = new Set([...forProduction, ...forBuild.map(([name]) => `node_modules/${name}`)]);
  for (const path of needed) for (const each of neededBy(packages, path, optionalPeersOf(packages[path]))) needed.add(each);
  const kept = Object.fromEntries(Object.entries(packages).filter(([path]) => needed.has(path)));
  return { ...lock, packages: { ...kept, '': { ...own, devDependencies: Object.fromEntries(forBuild) } } };
}
