export interface AuthorityContacts {
  /** The authority's public name. */
  readonly name?: string;
  /** A telephone number that is staffed whenever a return is under way. */
  readonly dutyNumber?: string;
  /** The monitor organisation that receives complaints and urgent requests. */
  readonly complaintsBody?: string;
}

export interface Helpline {
  readonly name: string;
  readonly phone: string;
}

/** The content of INTAKE_CONTACTS_FILE. It is empty without that setting. Inject it by this class. */
export class Contacts {
  constructor(
    /** Keyed by organisation. */
    readonly authorities: ReadonlyMap<string, AuthorityContacts> = new Map(),
    /** Keyed by country code. */
    readonly helplines: ReadonlyMap<string, readonly Helpline[]> = new Map(),
  ) {}

  withComplaintsBody(): [authority: string, contacts: AuthorityContacts][] {
    return [...this.authorities].filter(([, { complaintsBody }]) => complaintsBody !== undefined);
  }

  dutyNumberOf(authority: string): string | undefined {
    return this.authorities.get(authority)?.dutyNumber;
  }

  /** Keyed by authority. */
  dutyNumbers(): Map<string, string> {
    return new Map([...this.authorities].flatMap(([id, { dutyNumber }]) => (dutyNumber === undefined ? [] : [[id, dutyNumber] as const])));
  }

  complaintsBodyOf(authority: string): string | undefined {
    return this.authorities.get(authority)?.complaintsBody;
  }
}
