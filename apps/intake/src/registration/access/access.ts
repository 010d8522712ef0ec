/** Somebody invited to look after a person: a representative, guardian or counsellor, on this case only. */
export interface Access {
  readonly userId: string;
  readonly role: string;
  readonly grantedAt: Date;
  readonly hasComeIn: boolean;
}
