import { statSync } from 'node:fs';
import { sep } from 'node:path';

/** Other tests of the whole system between two of the browser: side by side, two browsers take three times as long. */
const APART = 3;

/** What takes longest comes first, so that no core is idle at the end: tests of the whole system, then the longest files. */
export default class LongestFirst {
  sort(tests) {
    const sizes = new Map(tests.map((test) => [test, statSync(test.path).size]));
    const bySize = (a, b) => sizes.get(b) - sizes.get(a) || (a.path < b.path ? -1 : 1);
    const isIn = (...folders) => {
      const part = `${sep}${folders.join(sep)}${sep}`;
      return ({ path, context }) => path.startsWith(`${context.config.rootDir}${part}`);
    };
    const [ofSystem, others] = [tests.filter(isIn('test')), tests.filter((test) => !isIn('test')(test))];
    // The longest of all, although its file is short.
    const isRoles = ({ path }) => path.endsWith(`${sep}roles.spec.ts`);
    const browsers = ofSystem.filter(isIn('test', 'browser')).sort((a, b) => isRoles(b) - isRoles(a) || bySize(a, b));
    const isKilling = isIn('test', 'faults');
    const system = ofSystem.filter((test) => !browsers.includes(test)).sort((a, b) => isKilling(b) - isKilling(a) || bySize(a, b));
    const order = [];
    while (browsers.length > 0 || system.length > 0) order.push(...browsers.splice(0, 1), ...system.splice(0, APART));
    // These mostly wait. Beside each other they leave a core idle, while two tests of the whole system fill both.
    const waiting = others.filter((test) => isIn('apps', 'notification')(test) || isIn('libs', 'messaging')(test)).sort(bySize);
    const mixed = order.flatMap((test, index) => [test, ...waiting.slice(index, index + 1)]);
    return [...new Set([...mixed, ...others.sort(bySize)])];
  }
  cacheResults() {}
}
