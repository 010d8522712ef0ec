/** One field that breaks a rule. `pointer`: `#/facts/pregnancy` in a body, `?limit` in a query, `:caseRef` in a path. */
export interface FieldError {
  readonly pointer: string;
  readonly rule: string;
  readonly detail: string;
}

/** An RFC 9457 problem with type `/problems/<slug>`. docs/reference/problems.md explains every slug. */
export class Problem extends Error {
  override readonly name: string = 'Problem';
  /** Response headers that belong to the problem, such as `WWW-Authenticate` for a 401. */
  headers: Readonly<Record<string, string>> = {};

  constructor(
    readonly slug: string,
    readonly status: number,
    readonly detail: string,
    readonly members: Readonly<Record<string, unknown>> = {},
  ) {
    super(`${slug}: ${detail}`);
  }

  withHeaders(headers: Readonly<Record<string, string>>): this {
    this.headers = { ...this.headers, ...headers };
    return this;
  }

  /** `instance` names the trace under which operators find the request. */
  toBody(instance: string | undefined): Record<string, unknown> {
    return {
      ...this.members,
      type: `/problems/${this.slug}`,
      title: titleOf(this.slug),
      status: this.status,
      detail: this.detail,
      ...(instance === undefined ? {} : { instance }),
    };
  }
}

/**
 * A 404 for a record that is missing or not accessible to the caller. The caller cannot tell which, and the audit log records the attempt.
 */
export class NotFoundOrDenied extends Problem {
  constructor(detail: string) {
    super('not-found', 404, detail);
  }
}

/** Whether the problem denies the caller access. */
export const isAccessDenial = (problem: Problem): boolean => problem.status === 403 || problem instanceof NotFoundOrDenied;

/** Reports all violations at once, so that a user need not correct a form one field at a time. */
export class FieldProblems extends Problem {
  override readonly name: string = 'FieldProblems';
  constructor(readonly errors: readonly FieldError[]) {
    super('invalid-fields', 422, 'Some fields are invalid. Correct those listed in `errors`.', { errors });
  }
}

/** Titles for the slugs that do not read well as a title. Published slugs cannot change. */
const TITLES: Readonly<Record<string, string>> = {
  'already-lifted': 'Already waived',
  'arrival-called-off': 'Journey cancelled',
  'correction-on-the-way': 'Correction refused in transit',
  'doubt-not-seen': 'Request changed',
  'emergency-over': 'No emergency access',
  'file-held': 'Retention hold',
  'foreign-page': 'Cross-origin request',
  'invitation-over': 'Invitation no longer valid',
  'let-in-elsewhere': 'Access to another case',
  'lift-pending': 'Waiver pending',
  'lift-refused': 'Waiver refused',
  'no-lift-proposed': 'No waiver proposed',
  'not-handed-over': 'Transfer refused',
  'not-own-side': 'Recorded by another party',
  'nothing-awaited': 'The person does not wait for this step',
  'nothing-to-tell': 'No decision to notify',
  'others-on-the-way': 'Other travellers in transit',
  'override-stands': 'Already in force',
  'enquiry-paused': 'Enquiry cannot be sent now',
  'enquiry-limit': 'Too many enquiries or messages',
  'request-over': 'Request closed',
  'sign-in-over': 'Sign-in expired',
  'standing-unknown': 'Verification unavailable',
  'too-many-let-in': 'Too many users with case access',
  'way-not-reviewed': 'Route not reviewed',
  'draft-changed': 'Draft changed',
  'assessment-incomplete': 'Assessment incomplete',
  'word-of-the-person': 'Consent refused by the person',
};

function titleOf(slug: string): string {
  const words = slug.replaceAll('-', ' ');
  return TITLES[slug] ?? words.charAt(0).toUpperCase() + words.slice(1);
}

/** Refuses a request because one field breaks a rule. */
export const invalidField = (pointer: string, rule: string, detail: string): FieldProblems =>
  new FieldProblems([{ pointer, rule, detail }]);
