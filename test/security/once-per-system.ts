import type { TestSystem } from '../e2e/test-system.js';

/** Memoises a factory, so that it runs once for each test system. */
export function oncePerSystem<T>(make: (system: TestSystem) => Promise<T>): (system: TestSystem) => Promise<T> {
  const made = new WeakMap<TestSystem, Promise<T>>();
  return (system) => {
    const one = made.get(system) ?? make(system);
    made.set(system, one);
    return one;
  };
}
