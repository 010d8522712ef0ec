import { KEY_WRAPPER } from '../src/vault/key-store/key-store.service.js';
import type { KeyWrapper, PlainKey, WrappedKey } from '../src/vault/key-store/key-wrapper.js';
import type { ActingIntake } from './acting-intake.js';

/**
 * How long to wait for a lock on a case. This is longer than any other transaction holds it, so a lock that remains belongs to the caller
 * of the key service.
 */
const PATIENCE_MS = 400;

export interface RemoteKeys {
  /** For each key request so far, whether a case was locked at that time. */
  readonly locked: boolean[];
  /** Restores the local key wrapper. */
  end(): void;
}

/** Simulates a slow remote key service, and checks at each request whether a case is locked. */
export function simulateRemoteKeys({ app, outside }: ActingIntake): RemoteKeys {
  const wrapper = app.get<KeyWrapper>(KEY_WRAPPER, { strict: false });
  const [wrap, unwrap] = [wrapper.wrap.bind(wrapper), wrapper.unwrap.bind(wrapper)];
  const locked: boolean[] = [];
  const checkLocks = async (): Promise<void> => {
    const waited = outside.query(`SET lock_timeout = ${String(PATIENCE_MS)}; SELECT FROM planned_return FOR UPDATE; RESET lock_timeout`);
    locked.push(await waited.then(() => false, () => true)); // prettier-ignore
  };
  Object.assign(wrapper, {
    isRemote: true,
    wrap: (keys: readonly PlainKey[]) => checkLocks().then(() => wrap(keys)),
    unwrap: (keys: readonly WrappedKey[]) => checkLocks().then(() => unwrap(keys)),
  });
  return { locked, end: () => void Object.assign(wrapper, { isRemote: undefined, wrap, unwrap }) };
}
