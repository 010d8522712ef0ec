import { KEY_WRAPPER } from '../src/vault/key-store/key-store.service.js';
import type { KeyWrapper, PlainKey, WrappedKey } from '../src/vault/key-store/key-wrapper.js';
import type { ActingIntake } from './acting-intake.js';

/** Longer than any other transaction keeps a case: what is still locked then, the one that asks has locked. */
const PATIENCE_MS = 400;

export interface KeysElsewhere {
  /** Of every question so far, whether a case was locked when it was asked. */
  readonly locked: boolean[];
  /** Keys are opened here again. */
  end(): void;
}

/** As if a service elsewhere opened the keys, which may think for long: looks at each question whether somebody waits for a case meanwhile. */
export function keysElsewhere({ app, outside }: ActingIntake): KeysElsewhere {
  const wrapper = app.get<KeyWrapper>(KEY_WRAPPER, { strict: false });
  const [wrap, unwrap] = [wrapper.wrap.bind(wrapper), wrapper.unwrap.bind(wrapper)];
  const locked: boolean[] = [];
  const look = async (): Promise<void> => {
    const waited = outside.query(`SET lock_timeout = ${String(PATIENCE_MS)}; SELECT FROM planned_return FOR UPDATE; RESET lock_timeout`);
    locked.push(await waited.then(() => false, () => true)); // prettier-ignore
  };
  Object.assign(wrapper, {
    isRemote: true,
    wrap: (keys: readonly PlainKey[]) => look().then(() => wrap(keys)),
    unwrap: (keys: readonly WrappedKey[]) => look().then(() => unwrap(keys)),
  });
  return { locked, end: () => void Object.assign(wrapper, { isRemote: undefined, wrap, unwrap }) };
}
