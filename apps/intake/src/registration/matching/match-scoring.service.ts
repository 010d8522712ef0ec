import { Injectable, Logger } from '@nestjs/common';
import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { occurrenceSubject } from '../../case/act/alert-messages.js';
import { endedConsentAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { audienceOf } from '../../case/state/state-change.js';
import { compareIdentities } from '../../person/identity/match.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { compareAsChild, recordScores, unscoredMatches } from './match-scoring.queries.js';
import type { CandidateSide, CaseWithForeignMatch, Score } from './match-scoring.queries.js';

const MATCH_BATCH_SIZE = 200;

/**
 * Decrypts an identity and adds the names and numbers that corrections removed, so that a correction cannot hide a match. Returns undefined
 * if decryption fails.
 */
function identityOf(keys: CaseVault, { personRef, sealed, firstNames, formerNumbers }: CandidateSide): Identity | undefined {
  const identity = sealed === null ? undefined : unlessLost(() => keys.decrypt(`person:${personRef}`, sealed));
  if (identity === undefined) return undefined;
  const names = firstNames === null ? [] : (unlessLost(() => keys.decrypt(`names:${personRef}`, firstNames)) ?? []);
  const numbers = formerNumbers === null ? [] : (unlessLost(() => keys.decrypt(`numbers:${personRef}`, formerNumbers)) ?? []);
  return { ...identity, names: [...(identity.names ?? []), ...names], numbers: [...(identity.numbers ?? []), ...numbers] };
}

/** Builds the alert (AL-51) that stops users from silently probing, by entering a name, whether another authority has a case. */
function foreignMatchAlert({ caseRef, organisation }: CaseWithForeignMatch, at: Date): AttentionRaised {
  return messageOf(AttentionRaised, {
    code: 'AL-51',
    severity: ALERTS['AL-51'].severity,
    dedupeKey: `AL-51:${occurrenceSubject(at)}:${caseRef}`,
    caseRef,
    country: null,
    dueAt: null,
    audience: audienceOf('AL-51', { organisation, partnerOrganisations: [], partnersByLiaison: [] }),
    authority: organisation,
    reasons: [],
    at: at.toISOString(),
  });
}

/** Scores the candidates that the database finds in the blind index. The database refuses approval and departure until they are scored. */
@Injectable()
export class MatchScoringService {
  private readonly logger = new Logger('MatchScoring');

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Scores the candidate matches of these returns. Call it in the transaction that wrote their identities. The worker scores them instead
   * if the keys are unavailable, or if a locked case would have to wait for a remote key service.
   */
  async scoreEntered(tx: Tx, returnIds: readonly string[], { isLocked }: { readonly isLocked: boolean }): Promise<void> {
    if (returnIds.length === 0 || (isLocked && this.vault.hasRemoteKeys)) return;
    const sides = await unscoredMatches(tx, { returnIds });
    if (sides.length === 0) return;
    const scores = await this.compare(sides).catch((error: unknown) => {
      this.logger.warn({ err: error }, 'possible identity matches cannot be scored now');
      return [];
    });
    await this.record(tx, scores);
  }

  /** Widens the search for a traveller who is now a possible child. Call it once their revision is current, before `scoreEntered`. */
  async findAgeDisputes(tx: Tx, returnId: string, personRef: string, identity: Identity): Promise<void> {
    const tokens = this.vault.searchTokens(identity, { mayBeChild: true }).flatMap(({ token, tentative }) => (tentative ? [token] : []));
    await compareAsChild(tx, returnId, personRef, tokens);
  }

  /** Scores one batch of the candidates left by simultaneous registrations, outages and upgrades. Returns the number scored. */
  scoreWaiting(): Promise<number> {
    return this.worker.run(SYSTEM, async (tx) => {
      const sides = await unscoredMatches(tx, { most: MATCH_BATCH_SIZE });
      if (sides.length === 0) return 0;
      const scores = await this.compare(sides);
      await this.record(tx, scores);
      const returnIds = [...new Set(sides.map(({ returnId }) => returnId))];
      await this.outbox.add(tx, await endedConsentAlerts(tx, returnIds, this.clock.now()));
      return scores.length;
    });
  }

  private async record(tx: Tx, scores: readonly Score[]): Promise<void> {
    const alerts = (await recordScores(tx, scores)).map((each) => foreignMatchAlert(each, this.clock.now()));
    await this.outbox.add(tx, alerts);
  }

  private async compare(sides: readonly CandidateSide[]): Promise<Score[]> {
    const persons = new Map(sides.map((side) => [side.personRef, side]));
    const keys = await this.vault.openReadablePersons([...persons.keys()]);
    const identities = new Map([...persons].map(([personRef, side]) => [personRef, identityOf(keys, side)]));
    const pairs = new Map<string, CandidateSide[]>();
    for (const side of sides) pairs.set(side.matchId, [...(pairs.get(side.matchId) ?? []), side]);
    return [...pairs].map(([matchId, pair]) => {
      const [one, other] = pair.map(({ personRef }) => identities.get(personRef));
      const relatives = pair.some((side) => side.relatives);
      const mayBeChild = pair.some((side) => side.mayBeChild);
      return { matchId, match: one && other ? compareIdentities(one, other, { relatives, mayBeChild }) : null };
    });
  }
}
