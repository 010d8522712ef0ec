/** A user who is invited to support a person on one case, such as a representative, guardian or counsellor. */
export interface Access {
  readonly userId: string;
  readonly role: string;
  readonly grantedAt: Date;
  readonly hasComeIn: boolean;
}
