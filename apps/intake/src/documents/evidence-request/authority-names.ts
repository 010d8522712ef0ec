/** Names an authority to an outside issuer. An authority without a configured name is named by its id. */
export class AuthorityNames {
  private readonly names: ReadonlyMap<string, string>;

  constructor(names: Readonly<Record<string, string>>) {
    this.names = new Map(Object.entries(names));
  }

  of(authority: string): string {
    return this.names.get(authority) ?? authority;
  }
}
