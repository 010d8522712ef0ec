import { useMemo } from 'react';
import { useMe } from '../app/person.js';

const STORE = 'kept';
/** Names of what was sent off and has not arrived begin so. */
export const UNSENT = 'unsent ';

const answered = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error as Error));
  });

/** A full device takes a request and gives up what it was part of. */
const committed = (transaction: IDBTransaction): Promise<void> =>
  new Promise((resolve, reject) => {
    transaction.addEventListener('complete', () => resolve());
    transaction.addEventListener('abort', () => reject(transaction.error ?? new Error('nothing was kept')));
  });

async function store(mode: IDBTransactionMode): Promise<IDBObjectStore> {
  // eslint-disable-next-line no-restricted-globals -- sealed, and gone with the sign-out
  const opening = indexedDB.open('return-safeguard');
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore(STORE));
  return (await answered(opening)).transaction(STORE, mode).objectStore(STORE);
}

/** How many letters wait here, whoever wrote them: that much can be said to anybody. */
export async function countUnsent(): Promise<number> {
  const names = await answered((await store('readonly')).getAllKeys() as IDBRequest<string[]>);
  return names.filter((name) => name.startsWith(UNSENT)).length;
}

interface Sealed {
  readonly iv: Uint8Array<ArrayBuffer>;
  readonly sealed: ArrayBuffer;
  /** Whose it is; earlier versions did not say. */
  readonly mark?: string;
}

/**
 * What has to outlive the page, also without a network. It is sealed with keys that only a session of its person gives: whoever
 * finds the device, or signs in on it after them, reads nothing.
 */
export class Keeping {
  private readonly keys: Promise<readonly CryptoKey[]>;
  /** What was said last is kept last. */
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    keys: readonly string[],
    private readonly mark: string,
  ) {
    const bytesOf = (key: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(key), (char) => char.charCodeAt(0));
    this.keys = Promise.all(keys.map((key) => crypto.subtle.importKey('raw', bytesOf(key), 'AES-GCM', false, ['encrypt', 'decrypt'])));
  }

  /** What is kept takes the place of what is named after it, all at once. */
  keep(name: string, value: unknown, ...insteadOf: readonly string[]): Promise<void> {
    return this.inTurn(async () => {
      const [key] = await this.keys;
      if (key === undefined) throw new Error('nothing to seal with');
      const iv = crypto.getRandomValues(new Uint8Array(12));
      const sealed = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, key, new TextEncoder().encode(JSON.stringify(value)));
      const kept = await store('readwrite');
      await Promise.all([
        ...insteadOf.map((each) => answered(kept.delete(each))),
        answered(kept.put({ iv, sealed, mark: this.mark } satisfies Sealed, name)),
        committed(kept.transaction),
      ]);
    });
  }

  forget(...names: readonly string[]): Promise<void> {
    return this.inTurn(async () => {
      const kept = await store('readwrite');
      await Promise.all(names.map((name) => answered(kept.delete(name))));
    });
  }

  /** Whatever of this person's is kept under names that begin so. */
  async all<T>(beginning = ''): Promise<ReadonlyMap<string, T>> {
    return new Map((await this.read<T>(beginning)).flatMap(({ name, value }) => (value === undefined ? [] : [[name, value] as const])));
  }

  /** Names of what is this person's and opens no more: the gateway's key was replaced. */
  async unreadable(beginning: string): Promise<string[]> {
    return (await this.read(beginning)).filter(({ mark, value }) => mark === this.mark && value === undefined).map(({ name }) => name);
  }

  private async read<T>(beginning: string) {
    await this.last;
    const kept = await store('readonly');
    const [names, values] = await Promise.all([
      answered(kept.getAllKeys() as IDBRequest<string[]>),
      answered(kept.getAll() as IDBRequest<Sealed[]>),
    ]);
    const opened = await Promise.all(values.map((value) => this.open<T>(value)));
    return names
      .map((name, index) => ({ name, mark: values[index]?.mark ?? '', value: opened[index] }))
      .filter(({ name }) => name.startsWith(beginning));
  }

  private async open<T>({ iv, sealed }: Sealed): Promise<T | undefined> {
    for (const key of await this.keys) {
      try {
        return JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, sealed))) as T;
      } catch {
        // Sealed with another key of theirs, or by somebody else.
      }
    }
    return undefined;
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const next = this.last.then(work);
    this.last = next.catch(() => undefined);
    return next;
  }
}

export function useKeeping(): Keeping {
  const { keepingKeys, keepingMark } = useMe();
  return useMemo(() => new Keeping(keepingKeys, keepingMark), [keepingKeys, keepingMark]);
}
