/** A signing key, with the time from which it signs. */
export interface DatedKey {
  readonly keyId: string;
  readonly createdAt: Date;
  readonly signsFrom: Date;
}

export interface RotationRule {
  /** The age at which a key gets a successor. */
  readonly everyMs: number;
  /** How long a key is published before it signs, so that every cached key list includes it. */
  readonly aheadMs: number;
  /** How long a key stays published after its last signature, so that its tokens can expire. */
  readonly afterMs: number;
}

export interface RotationPlan {
  /** When the key that must be created now starts signing. Absent if none is due. */
  readonly next?: Date;
  readonly over: readonly string[];
  /** The keys to publish and trust, with the current signing key first. */
  readonly shown: readonly string[];
}

/** Plans which keys to create, publish and delete now. Keys are ordered by when they start signing, newest first. */
export function planRotation(keys: readonly DatedKey[], rule: RotationRule, now: Date): RotationPlan {
  const time = now.getTime();
  const sorted = [...keys].sort((one, other) => other.signsFrom.getTime() - one.signsFrom.getTime());
  const [newest] = sorted;
  const signing = sorted.findIndex(({ signsFrom }) => signsFrom.getTime() <= time);
  const upcoming = signing === -1 ? sorted : sorted.slice(0, signing);
  const current = signing === -1 ? [] : sorted.slice(signing);
  // A key signs for the last time when its successor starts.
  const isRetired = (index: number): boolean => index > 0 && (current[index - 1]?.signsFrom.getTime() ?? time) + rule.afterMs <= time;
  const over = current.filter((_, index) => isRetired(index)).map(({ keyId }) => keyId);
  const isDue = newest === undefined || time - newest.signsFrom.getTime() >= rule.everyMs;
  return {
    ...(isDue ? { next: new Date(newest === undefined ? time : time + rule.aheadMs) } : {}),
    over,
    shown: [...current, ...upcoming].map(({ keyId }) => keyId).filter((keyId) => !over.includes(keyId)),
  };
}
