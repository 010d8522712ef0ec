import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { evidenceRetractionRefusal } from '../evidence/evidence-retraction.js';
import type { RecordOrigin } from '../evidence/evidence-retraction.js';
import { keepsName } from '../../person/facts/same-person.js';
import type { OpenedCase } from './case-file.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { newcomers, personsLeftOut } from './next-revision.js';
import type { NextRevision } from './next-revision.js';
import type { ReturnPatch } from './read-patch.js';
import { originsOf } from './statement-authors.queries.js';

export const AUTHORITY: readonly string[] = ['officer', 'senior-officer'];

export function refuseForbiddenRetraction(
  { userId, organisation, roles }: Caller,
  snapshot: CaseSnapshot,
  origins: readonly RecordOrigin[],
): void {
  const isAuthority = organisation === snapshot.organisation && roles.some((role) => AUTHORITY.includes(role));
  const isSenior = mayDoPart('take-finding-back', roles);
  for (const origin of origins) {
    const refusal = evidenceRetractionRefusal(origin, { userId, organisation, isAuthority, isSenior });
    const { evidenceId } = origin;
    if (refusal === 'not-own-side')
      throw new Problem('not-own-side', 403, 'Only the party that recorded this evidence may retract it.', { evidenceId });
    if (refusal === 'senior-required')
      throw new Problem('senior-required', 403, 'Only a senior officer may retract an adverse finding.', { evidenceId });
  }
}

/** Returns the records that this external user may retract, so that the interface offers no retraction that would be refused. */
export async function retractableByExternalUser(
  tx: Tx,
  { userId, organisation }: Caller,
  returnId: string,
  records: readonly { readonly evidenceId: string }[],
): Promise<string[]> {
  const by = { userId, organisation, isAuthority: false, isSenior: false };
  const ids = records.map(({ evidenceId }) => evidenceId);
  const origins = await originsOf(tx, returnId, ids);
  return origins.filter((origin) => evidenceRetractionRefusal(origin, by) === null).map(({ evidenceId }) => evidenceId);
}

/**
 * Rejects the removal or replacement of a person unless a senior officer requests it, because the person's safeguards (such as a child's
 * best-interests determination) are removed too. This cannot be undone, so it is also rejected for a request marked `correctionOnly`.
 */
export function refuseRemovingPersons(caller: Caller, opened: OpenedCase, next: NextRevision, { correctionOnly }: ReturnPatch): void {
  const persons = personsLeftOut(opened.file, next);
  if (persons.length > 0 && !mayDoPart('leave-somebody-out', caller.roles))
    throw new Problem('senior-required', 403, 'Only a senior officer may remove or replace a person on a return.', {
      persons,
    });
  if (persons.length > 0 && correctionOnly === true)
    throw new Problem(
      'another-person',
      409,
      'This change would record a different person, and their evidence and consents would no longer be valid.',
      { persons },
    );
}

/** Whether the person is in transit as planned. A person who was stopped, or who missed the arrival, may never arrive. */
function isTravellingAsPlanned({ stored, departure, halts, arrivals }: CaseSnapshot): boolean {
  if (stored.state !== 'departed' || departure === null || halts.includes('stop') || halts.includes('person-missing')) return false;
  return !arrivals.some(({ kind, at }) => kind === 'missed' && at >= departure.departedAt);
}

/**
 * Throws `correction-on-the-way` (409) if a correction in transit would make the traveller a new person without consents. The waiting
 * partner would lose their name and flight. A report that somebody with another name departed is accepted.
 */
export function refuseCorrectionInTransit(snapshot: CaseSnapshot, { file }: OpenedCase, next: NextRevision): void {
  if (!isTravellingAsPlanned(snapshot)) return;
  const persons = personsLeftOut(file, next).filter((gone) =>
    newcomers(file, next).some(({ input }) => keepsName(file.identities.get(gone), input.identity)),
  );
  if (persons.length > 0)
    throw new Problem(
      'correction-on-the-way',
      409,
      'Correct this after the arrival. If the wrong person left, or a child, stop the return now.',
      { persons },
    );
}
