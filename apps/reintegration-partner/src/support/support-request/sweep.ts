import { NIL_UUID } from '@safeguard/contracts';

/** A case that was planned before a change may be committed after the first look. Twice as long as it may wait for a lock. */
export const SECOND_LOOK_MS = 120_000;

/** Goes through the cases that a change touches, a portion at a time. What has changed is kept until it is through: it is said only once. */
export class Sweep {
  private position: { readonly changed: readonly string[]; readonly after: string } | undefined;
  /** What changed while cases were set aside is gone through again when one of them is back. */
  private owed = { changed: new Set<string>(), to: new Set<string>() };
  private readonly secondLookAt = new Map<string, number>();

  constructor(
    private readonly takeChanged: () => readonly string[],
    private readonly clock: { now(): Date },
  ) {}

  /** Returns 1 for a portion, 0 for none. `portion` answers after which case there may be more; one that throws is done again. */
  async next(
    { except }: { readonly except: readonly string[] },
    portion: (changed: readonly string[], after: string) => Promise<string | undefined>,
  ): Promise<number> {
    const { changed, after } = this.position ?? {
      changed: [...new Set([...this.takeDue(), ...this.takeOwed(except)])],
      after: NIL_UUID,
    };
    if (changed.length === 0) return 0;
    this.position = { changed, after };
    for (const caseRef of except) this.owed.to.add(caseRef);
    if (except.length > 0) for (const each of changed) this.owed.changed.add(each);
    const last = await portion(changed, after);
    this.position = last === undefined ? undefined : { changed, after: last };
    return 1;
  }

  private takeDue(): string[] {
    const [changed, now] = [this.takeChanged(), this.clock.now().getTime()];
    const again = [...this.secondLookAt].flatMap(([each, at]) => (at <= now ? [each] : []));
    for (const each of again) this.secondLookAt.delete(each);
    for (const each of changed) this.secondLookAt.set(each, now + SECOND_LOOK_MS);
    return [...changed, ...again];
  }

  private takeOwed(except: readonly string[]): string[] {
    const { changed, to } = this.owed;
    if ([...to].every((caseRef) => except.includes(caseRef))) return [];
    this.owed = { changed: new Set(), to: new Set() };
    return [...changed];
  }
}
