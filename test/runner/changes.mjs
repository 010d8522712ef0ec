/** What `npm run test:quick` selects for a set of changed files. */
import { execFileSync } from 'node:child_process';
import { dirname } from 'node:path';
import { projectOf, ROOT, withHelpers } from './projects.mjs';

/** A folder of an application's or library's source. Selection never widens beyond it, to the whole application. */
const MODULE = /^(apps|libs)\/[^/]+\/src\/[^/]+/;

function git(...args) {
  return execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
    .split('\0')
    .filter(Boolean);
}

/** The files with uncommitted changes, or those of the last commit if there are none. */
export function changedFiles() {
  const uncommitted = [...git('diff', '-z', '--name-only', 'HEAD'), ...git('ls-files', '-z', '--others', '--exclude-standard')];
  return uncommitted.length > 0 ? uncommitted : git('diff-tree', '-z', '-r', '--name-only', '--no-commit-id', 'HEAD');
}

/** The specs in the file's folder, or in the nearest one above that has any. A change to intake's SQL thus selects the guard specs. */
function specsNear(file, specs) {
  for (let folder = dirname(file); MODULE.test(folder); folder = dirname(folder)) {
    const found = specs.filter((spec) => spec.startsWith(`${folder}/`));
    if (found.length > 0) return found;
  }
  return specs.filter((spec) => dirname(spec) === dirname(file));
}

/** An application depends only on itself and the libraries, and a library on no application. */
function mayAffect(file, spec) {
  const [top, name] = spec.split('/');
  if (file.startsWith('libs/') || file === 'package-lock.json') return true;
  return top === 'apps' ? file.startsWith(`apps/${name}/`) : top !== 'libs';
}

/** The unit specs that a change may affect, and the service specs that lie near it or import a changed helper. */
export function quickSpecs(changed, specs) {
  const service = specs.filter((spec) => projectOf(spec) === 'service');
  const near = changed.flatMap((file) => specsNear(file, service));
  const helped = service.filter((spec) => withHelpers(spec).some((file) => changed.includes(file)));
  const unit = specs.filter((spec) => projectOf(spec) === 'unit' && changed.some((file) => mayAffect(file, spec)));
  return [...new Set([...unit, ...near, ...helped])];
}
