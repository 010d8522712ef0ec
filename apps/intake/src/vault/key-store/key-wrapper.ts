/** A key in the clear, and what it belongs to: bound into the wrapping, so that no key can be put in another's place. */
export interface PlainKey {
  readonly id: string;
  readonly bytes: Buffer;
}

/** A key as it is stored; `kek` names the key-encryption key that opens it. */
export interface WrappedKey {
  readonly id: string;
  readonly kek: string;
  readonly wrapped: Buffer;
}

/** What wraps the keys of the key store. Batches, so that bulk work costs one request and not one for each case. */
export interface KeyWrapper {
  /** Asked over the network: what it opens under a lock is asked for before. */
  readonly isRemote?: true;

  /** Name of the key-encryption key that wraps now; keys under another name are wrapped anew. */
  current(): Promise<string>;
  wrap(keys: readonly PlainKey[]): Promise<WrappedKey[]>;
  /** In the order given. Throws `KeyLost` where the key-encryption key is gone, `CannotOpen` where the bytes are not what it wrapped. */
  unwrap(keys: readonly WrappedKey[]): Promise<Buffer[]>;
}

/** The key-encryption key that a stored key needs is not there any more. */
export class KeyLost extends Error {
  override readonly name = 'KeyLost';
  constructor(readonly kek: string) {
    super(`The key-encryption key ${kek} is not available.`);
  }
}
