import type { ConstraintProblem } from '@safeguard/platform';

/** What the database refuses, in the words of the API: the last guard speaks like the others. */
export const CONSTRAINT_PROBLEMS: Readonly<Record<string, ConstraintProblem>> = {
  decision_cleared: { slug: 'not-cleared', status: 409, detail: 'Something stands between this case and an approval.' },
  approval_cleared: { slug: 'not-cleared', status: 409, detail: 'Something stands between this case and an approval.' },
  departure_cleared: { slug: 'not-cleared', status: 409, detail: 'Something stands between this case and a departure.' },
  persons_reviewed: {
    slug: 'not-cleared',
    status: 409,
    detail: 'The persons on file are not those who were reviewed (persons-not-reviewed). Tell the operator.',
  },
  lift_not_ahead: { slug: 'lift-refused', status: 409, detail: 'The clocks of service and database differ. Tell the operator.' },
  departure_after_restore: {
    slug: 'not-cleared',
    status: 409,
    detail: 'The database was recovered or replaced by its standby, and may have lost a stop: every approval is being suspended.',
  },
  departure_matched: {
    slug: 'standing-unknown',
    status: 503,
    detail: 'After an upgrade the names on file are compared anew, and another file of this person may yet be found. Try again later.',
  },
  planned_return_state_justified: { slug: 'not-cleared', status: 409, detail: 'What is on record does not justify this state.' },
  decision_current_revision: { slug: 'revision-changed', status: 412, detail: 'The case changed since you read it.' },
  return_revision_once: { slug: 'revision-changed', status: 412, detail: 'The case changed since you read it.' },
  decision_once_per_step: { slug: 'already-decided', status: 409, detail: 'This step of the decision was taken already.' },
  approval_once_per_attempt: { slug: 'already-decided', status: 409, detail: 'This attempt was approved already.' },
  evidence_request_links: { slug: 'request-outdated', status: 409, detail: 'A hundred links were sent for this. End it and ask anew.' },
  journey_once: { slug: 'version-changed', status: 412, detail: 'The journey changed since you read it.' },
  lift_once_per_person: { slug: 'already-signed', status: 409, detail: 'You signed this lift already.' },
  suspension_order_end_once: { slug: 'suspension-ended', status: 409, detail: 'This suspension has ended already.' },
  hand_over_after_restore: {
    slug: 'not-handed-over',
    status: 409,
    detail: 'The data was restored from a backup: a monitor ends that suspension first.',
  },
  hand_over_under_order: {
    slug: 'not-handed-over',
    status: 409,
    detail:
      'A general stop of a court or a monitor holds this return, or a destination that it had or may get, and would not bind the other authority: it has to end first.',
  },
  copy_not_held: { slug: 'legal-hold', status: 409, detail: 'The file is under a legal hold: ask the data protection officer.' },
  act_retracted_once: { slug: 'already-retracted', status: 409, detail: 'This act was retracted already.' },
  external_reference_once: {
    slug: 'reference-taken',
    status: 409,
    detail: 'This file number belongs to another case of your organisation.',
  },
  case_key_not_erased: {
    slug: 'already-erased',
    status: 409,
    detail: 'The data of this person are erased: nothing more is written about them.',
  },
  erasure_of_closed: { slug: 'not-closed', status: 409, detail: 'A person is erased when the case is closed.' },
  emergency_access_few: {
    slug: 'too-many-emergencies',
    status: 409,
    detail: 'You opened as many cases in an emergency today as an account may. Ask a colleague, or the authority.',
  },
  emergency_access_few_of_partner: {
    slug: 'too-many-emergencies',
    status: 409,
    detail: 'Your organisation opened as many cases in an emergency today as a partner may. Ask the authority, or the monitor.',
  },
  objection_resolution_by_another: {
    slug: 'separation-of-duties',
    status: 403,
    detail: 'Whoever decided on the case does not resolve the objection against it.',
  },
  objection_answered_by_change: {
    slug: 'objection-not-open',
    status: 409,
    detail: 'An objection that was found right is answered by new evidence, or by a change of what it is about.',
  },
  stop_end_names_earlier_files: {
    slug: 'outcomes-not-named',
    status: 409,
    detail: 'The earlier files of this person are reviewed first, by somebody else than who registered this one.',
  },
  earlier_file_review_as_shown: {
    slug: 'outcomes-not-named',
    status: 409,
    detail: 'Something came in on the other file since you looked at it. Read it again.',
  },
  one_pair_of_eyes: {
    slug: 'separation-of-duties',
    status: 403,
    detail: 'The other side of this decision is you: with another account, or as the deputy or the one deputised for.',
  },
  deputy_of_same_grade: {
    slug: 'deputy-unequal',
    status: 422,
    detail: 'A deputy stands in for a responsible officer and is another person of the same authority and grade who has signed in here.',
  },
  consent_word_of_the_person: {
    slug: 'word-of-the-person',
    status: 409,
    detail:
      'The person said no to this, on this file or another. If they agree after all, a counsellor, lawyer or guardian of theirs records it; where nobody was let into the case for them, a senior officer who did not record the no.',
  },
  case_access_ended_by_senior: {
    slug: 'senior-required',
    status: 403,
    detail: 'A senior officer ends the access of a representative or guardian.',
  },
  planned_return_family_together: {
    slug: 'family-together',
    status: 409,
    detail: 'A return leaves its family only by the recorded decision of a senior officer.',
  },
  act_no_shared_journey: {
    slug: 'shared-journey',
    status: 409,
    detail: 'That return shares a coming journey with one of the family: take those in danger off it first.',
  },
  planned_return_tied_again: {
    slug: 'senior-required',
    status: 403,
    detail: 'A senior officer ties a return that was taken out of a family.',
  },
};
