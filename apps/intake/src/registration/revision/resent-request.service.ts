import { isDeepStrictEqual } from 'node:util';
import { dayOf, nextDay } from '@safeguard/contracts';
import type { EvidenceRecord, FactName, FieldProblem } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { isAtRisk } from '../../case/clearance/unplanned-stop.js';
import { issuerIdentity } from '../evidence/issuer-identity.js';
import { isWarning } from '../../person/facts/risk-indicators.js';
import { unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Issuer } from '../../vault/identity-vault/sealed-values.js';
import { hasLapsed, mayBeRepeated, nextFacts } from './outdated-answers.js';
import { evidenceOnFile } from '../evidence/evidence-on-file.js';
import { referredEvidence } from '../create/new-registration.js';
import { personOnFile } from './next-revision.js';
import type { CaseFile } from './next-revision.js';
import type { ReturnPatch } from './read-patch.js';
import { removalsAmong } from '../evidence/removed-guardian.js';
import { factsWhenAgreed, guardiansYes, heldBefore, sealedSources, unplannedStops } from './resent-request.queries.js';
import { AUTHORITY } from './retraction-rules.service.js';
import type { Change } from './risk-indicator.service.js';
import { saidByOthers } from './statement-authors.queries.js';

const LAPSED_YES: FieldProblem = {
  pointer: '/facts/shareWithOriginAuthorities',
  rule: 'consent-anew',
  detail: 'was given for another country, before the person was treated as a child, or by a former guardian: record new consent (CN-03)',
};
const oldAnswer = (name: FactName): FieldProblem => ({
  pointer: `/facts/${name}`,
  rule: 'answer-anew',
  detail: 'repeats an answer that is no longer valid: ask again, and list it in answeredAnew if it still applies',
});
const ON_FILE: FieldProblem = {
  pointer: '/evidence',
  rule: 'on-file',
  detail:
    'is already on file, with another end date or for an earlier plan: add a newer one, or retract it first if it was made for the present plan',
};

/** A request without what it merely repeats. */
export interface News {
  readonly patch: ReturnPatch;
  /** For each record of the request, the one on file that it is. */
  readonly originals: readonly (string | undefined)[];
  /** What to answer where the rest changes nothing. */
  readonly problems: readonly FieldProblem[];
}

/**
 * A case system sends all that it has, beside bad news too, so nothing is refused here. Taken as new, an old paper would count for another
 * country, other days or a further person, a yes to telling one State for the next (SG-42), and an exhausted appeal for a new decision.
 */
export async function newsIn(tx: Tx, change: Change, caller: Caller, vault: CaseVault | undefined): Promise<News> {
  const { file, patch } = change;
  const { facts, unknown, problems } = await newAnswers(tx, change, caller);
  const originals = await originalsOf(tx, change, caller, vault);
  const evidence = patch.evidence.filter((_, index) => originals[index] === undefined);
  const isFiledInVain =
    Object.keys(patch.facts).length === 0 && (!stillCount(file, originals) || (await needsNewPlan(tx, change, originals)));
  return {
    patch: { ...patch, facts, unknown, evidence },
    originals,
    problems: [...problems, ...(isFiledInVain ? [ON_FILE] : [])],
  };
}

/** An answer that still stands is left out too: this very request may be the one that asks it anew. */
async function newAnswers(tx: Tx, change: Change, caller: Caller) {
  const { returnId, file, patch } = change;
  const then = patch.facts.shareWithOriginAuthorities === 'yes' ? await factsWhenAgreed(tx, returnId) : undefined;
  const after = nextFacts(file.facts, patch.facts, patch.unknown);
  const isVoid = after.shareWithOriginAuthorities === 'yes' && (await isAgreedByRemovedGuardian(tx, change));
  const unknown = patch.unknown.concat(isVoid && file.facts.shareWithOriginAuthorities === 'yes' ? ['shareWithOriginAuthorities'] : []);
  const isLapsed = then !== undefined && (isVoid || hasLapsed(then, after));
  const facts = nextFacts(patch.facts, {}, isLapsed ? ['shareWithOriginAuthorities'] : []);
  const held = caller.machine === true ? await heldBefore(tx, returnId, mayBeRepeated(file, { ...patch, facts }), facts) : [];
  const warns = held.includes('pregnancy') && (await isFirstToWarnOfPregnancy(tx, change, caller));
  const repeated = warns ? held.filter((name) => name !== 'pregnancy') : held;
  const gone = repeated.filter((name) => file.facts[name] !== facts[name]);
  // That she understood is said of that consent, and would contradict a file on which nobody has asked her.
  if (gone.includes('consentStatus') && facts.consentUnderstood === 'yes') repeated.push('consentUnderstood');
  return { facts: nextFacts(facts, {}, repeated), unknown, problems: [...(isLapsed ? [LAPSED_YES] : []), ...gone.map(oldAnswer)] };
}

function papersSent({ file, patch }: Pick<Change, 'file' | 'patch'>) {
  const known = (patch.persons ?? []).map((input) => ({ input, personRef: personOnFile(file.persons, input)?.personRef ?? '' }));
  return referredEvidence(patch.evidence, known).evidence;
}

/** By its date, not by its coming: an old removal that is sent again leaves the successor's yes alone (SG-42). */
export async function isAgreedByRemovedGuardian(tx: Tx, change: Pick<Change, 'returnId' | 'file' | 'patch'>): Promise<boolean> {
  const { returnId, file } = change;
  const onFile = removalsAmong(file.evidence, file);
  const sent = removalsAmong(papersSent(change), file).filter(
    (each) => !onFile.some(({ validFrom, issuerRole }) => validFrom === each.validFrom && issuerRole === each.issuerRole),
  );
  if (sent.length + onFile.length === 0) return false;
  const yes = await guardiansYes(tx, returnId);
  return yes !== undefined && (yes.isRemovedSince || sent.some(({ validFrom }) => validFrom >= dayOf(yes.at)));
}

/** What only the authority had said, nobody outside repeats: passed over, it would leave an officer free to enter `no` without a paper. */
async function isFirstToWarnOfPregnancy(tx: Tx, { returnId, file }: Change, { roles }: Caller): Promise<boolean> {
  if ((file.facts.pregnancy ?? 'unknown') !== 'unknown' || roles.some((role) => AUTHORITY.includes(role))) return false;
  return !(await saidByOthers(tx, returnId, ['pregnancy'])).some(isWarning);
}

/** Whether each counts as it reads: one that names nobody, for everybody. */
function stillCount(file: CaseFile, evidenceIds: News['originals']): boolean {
  const originals = file.evidence.filter(({ evidenceId }) => evidenceIds.includes(evidenceId));
  if (originals.length === 0) return true;
  const counting = new Set(evidenceOnFile(file).map(sayingOf));
  return originals.every((record) => counting.has(sayingOf(record)));
}

/** Whether a travel plan is sent again for what the one on file does not do: end on another day, or provide for a stop at risk. */
async function needsNewPlan(tx: Tx, { returnId, file, patch }: Change, originals: News['originals']): Promise<boolean> {
  const ends = patch.evidence.flatMap(({ validUntil }, index) => {
    const original = file.evidence.find(({ evidenceId }) => evidenceId === originals[index]);
    return original?.kind === 'EV-22' ? [{ sent: validUntil ?? '', kept: original.validUntil ?? '' }] : [];
  });
  if (ends.length === 0) return false;
  // An end that is left out follows the window, which may be shorter by now.
  const latest = file.travelWindow?.latest;
  const isCorrected = ends.some(({ sent, kept }) =>
    latest !== undefined && (sent === latest || sent === nextDay(latest)) ? kept < latest : sent !== kept,
  );
  return isCorrected || (await unplannedStops(tx, returnId)).some(isAtRisk);
}

/** An id for each record of the request in its order, then those of records that the change brought along. */
export function withOriginals({ originals }: News, addedIds: readonly string[]): string[] {
  const left = [...addedIds];
  return [...originals.flatMap((id) => id ?? left.splice(0, 1)), ...left];
}

/** Without the end of a travel plan, which follows the window unless it is given. */
function sayingOf({ kind, outcome, basis, issuerRole, validFrom, validUntil, safeguards = [], persons = [] }: EvidenceRecord) {
  const end = kind === 'EV-22' ? null : validUntil;
  return JSON.stringify([kind, outcome, basis, issuerRole, validFrom, end, [...new Set(safeguards)].sort(), persons.toSorted()]);
}

const whoIs = (issuer: Issuer | undefined) => issuer && [issuerIdentity(issuer), issuer.partnerId];

/** A finding is heard every time, and what a person files of today may be a second paper, made after a change of this morning. */
async function originalsOf(tx: Tx, { returnId, file, patch, today }: Change, caller: Caller, vault: CaseVault | undefined) {
  const sent = papersSent({ file, patch });
  const sayings = new Set(
    sent.filter(({ outcome, validFrom }) => outcome === 'favourable' && (validFrom < today || caller.machine)).map(sayingOf),
  );
  if (sayings.size === 0) return [];
  const alike = new Map(file.evidence.filter((kept) => sayings.has(sayingOf(kept))).map((kept) => [kept.evidenceId, sayingOf(kept)]));
  if (alike.size === 0) return [];
  const onFile = (await sealedSources(tx, returnId, [...alike.keys()], caller)).map(({ evidenceId, issuer, document }) => ({
    evidenceId,
    paper: [
      alike.get(evidenceId),
      issuer === null ? undefined : whoIs(unlessLost(() => vault?.open(`issuer:${evidenceId}`, Buffer.from(issuer, 'base64')))),
      document === null ? undefined : unlessLost(() => vault?.open(`act:${evidenceId}`, Buffer.from(document, 'base64')).document),
    ],
  }));
  return sent.map((record) => {
    const again = [sayingOf(record), whoIs(record.issuer), record.document];
    return onFile.find(({ paper }) => isDeepStrictEqual(paper, again))?.evidenceId;
  });
}
