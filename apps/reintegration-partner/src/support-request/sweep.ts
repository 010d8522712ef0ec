const FIRST = '00000000-0000-0000-0000-000000000000';

/** Goes through the cases that a change touches, a portion at a time. What has changed is kept until it is through: it is said only once. */
export class Sweep {
  private position: { readonly changed: readonly string[]; readonly after: string } | undefined;

  constructor(private readonly takeChanged: () => readonly string[]) {}

  /** Returns 1 for a portion, 0 for none. `portion` answers after which case there may be more; one that throws is done again. */
  async next(portion: (changed: readonly string[], after: string) => Promise<string | undefined>): Promise<number> {
    const { changed, after } = this.position ?? { changed: this.takeChanged(), after: FIRST };
    if (changed.length === 0) return 0;
    this.position = { changed, after };
    const last = await portion(changed, after);
    this.position = last === undefined ? undefined : { changed, after: last };
    return 1;
  }
}
