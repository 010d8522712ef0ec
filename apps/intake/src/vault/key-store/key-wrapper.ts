/** An unwrapped key and the id of its owner. The id is bound into the wrapping, so that keys cannot be swapped. */
export interface PlainKey {
  readonly id: string;
  readonly bytes: Buffer;
}

/** A key as it is stored. `kek` names the key-encryption key that unwraps it. */
export interface WrappedKey {
  readonly id: string;
  readonly kek: string;
  readonly wrapped: Buffer;
}

/** Wraps and unwraps the keys of the key store. It works in batches, so that bulk work costs one request rather than one per case. */
export interface KeyWrapper {
  /** Set if the wrapper is called over the network. Keys needed under a lock are then unwrapped in advance. */
  readonly isRemote?: true;

  /** Returns the name of the current key-encryption key. Keys under another name get rewrapped. */
  current(): Promise<string>;
  wrap(keys: readonly PlainKey[]): Promise<WrappedKey[]>;
  /**
   * Returns the keys in the given order. Throws `KeyLost` if the key-encryption key is gone, and `CannotOpen` if the bytes are not what it
   * wrapped.
   */
  unwrap(keys: readonly WrappedKey[]): Promise<Buffer[]>;
}

/** Thrown when the key-encryption key that a stored key needs no longer exists. */
export class KeyLost extends Error {
  override readonly name = 'KeyLost';
  constructor(readonly kek: string) {
    super(`The key-encryption key ${kek} is not available.`);
  }
}
