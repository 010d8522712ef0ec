import { setImmediate as turn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { crisisOnTheWay } from '../country/profile.js';
import type { DestinationReading, ProfileSnapshot } from '../country/profile.js';
import { ProfileService } from '../country/profile.service.js';
import { SettlementRecordService } from '../country/settlement-record.service.js';
import type { Settled, Unsettled } from '../country/settlement.js';
import { isSignedFor, keyOfAlike, seenOf } from '../review/case-signature.js';
import { judge } from '../review/made-review.js';
import type { Verdict } from '../review/made-review.js';
import type { RevisionOfCase } from '../review/outdated.js';
import { RenewalService } from '../review/renewal.service.js';
import type { ReviewCase } from '../review/review-case.js';
import { VerdictStore } from '../review/verdict.store.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { alikeReturns, countriesWithoutReturns, regionsOfReturns, returnsPassing } from './comparison.queries.js';
import type { AlikeReturns, Place } from './comparison.queries.js';

/** Groups whose files are read together, and groups between two turns of the event loop. */
const PART = 100;
const GROUPS_A_TURN = 20;

export interface Compared {
  /** Returns to the destination that would come out otherwise now, or have to be read one by one to know. */
  readonly leadingThere: readonly string[];
  /** Returns through the country that may have to know of another crisis on their way. */
  readonly passing: readonly string[];
  /** First day on which the profile reads differently by itself; null = none known. */
  readonly until: string | null;
}

/**
 * Compares open returns with a profile that has changed, without writing anything: once for all that read alike, however many they are. Where
 * the outcome is the same the newest review stands, and that is recorded once, for the destination.
 */
@Injectable()
export class ComparisonService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly record: SettlementRecordService,
    private readonly renewals: RenewalService,
    private readonly verdicts: VerdictStore,
    private readonly clock: Clock,
  ) {}

  async compare(destination: Unsettled): Promise<Compared> {
    const { country, version } = destination;
    await this.transactions.run(SYSTEM, (tx) => this.record.awaitHolders(tx, [country]));
    return this.transactions.run(SYSTEM, async (tx) => {
      const today = dayOf(this.clock.now());
      const rulebook = await this.rulebooks.inForce(tx);
      const profile = await this.profiles.version(tx, country, version);
      const regions = await regionsOfReturns(tx, country);
      const readings = regions.map((region) => this.profiles.reading(profile, rulebook, today, region));
      const places = placesOf(regions, readings, await this.settledReadings(tx, destination, regions, rulebook, today), rulebook);
      const of = { ...destination, rulebookDigest: rulebook.digest };
      const groups = places.length === 0 ? [] : await alikeReturns(tx, of, places, today);
      const kinds = places.map(({ kind }, index) => [kind, readings[index]] as const);
      const whole = this.profiles.reading(profile, rulebook, today, null);
      return {
        leadingThere: await this.comingOutOtherwise(tx, groups, new Map(kinds), rulebook, today),
        passing: await returnsPassing(tx, country, crisisOnTheWay(profile, rulebook.content.destination, today)),
        until: [whole, ...readings].flatMap(({ changesOn }) => (changesOn === null ? [] : [changesOn])).sort()[0] ?? null,
      };
    });
  }

  /** Those where there is nothing to compare: no return leads there or through, and no review is in the making. */
  async withoutReturns(destinations: readonly Unsettled[]): Promise<Settled[]> {
    const countries = destinations.map(({ country }) => country);
    const unheld = await this.transactions.run(SYSTEM, (tx) => this.record.unheld(tx, countries));
    return this.transactions.run(SYSTEM, async (tx) => {
      const today = dayOf(this.clock.now());
      const rulebook = await this.rulebooks.inForce(tx);
      const empty = await countriesWithoutReturns(tx, unheld);
      const versions = destinations.filter(({ country }) => empty.has(country)).map(({ country, version }) => [country, version] as const);
      return [...(await this.profiles.load(tx, new Map(versions)))].map(([country, profile]) => ({
        country,
        version: profile.version,
        until: this.profiles.reading(profile, rulebook, today, null).changesOn,
      }));
    });
  }

  /** As the version settled last reads today; undefined where nothing was settled, or time alone has changed it. */
  private async settledReadings(
    tx: Tx,
    { country, settledVersion, hasTurned }: Unsettled,
    regions: readonly (string | null)[],
    rulebook: Rulebook,
    today: string,
  ): Promise<DestinationReading[] | undefined> {
    if (settledVersion === 0 || hasTurned) return undefined;
    const settled: ProfileSnapshot = await this.profiles.version(tx, country, settledVersion);
    return regions.map((region) => this.profiles.reading(settled, rulebook, today, region));
  }

  private async comingOutOtherwise(
    tx: Tx,
    groups: readonly AlikeReturns[],
    kinds: ReadonlyMap<number, DestinationReading | undefined>,
    rulebook: Rulebook,
    today: string,
  ): Promise<string[]> {
    const otherwise: string[] = [];
    for (let from = 0; from < groups.length; from += PART) {
      const part = groups.slice(from, from + PART).map((group) => {
        const destination = kinds.get(group.kind);
        if (destination === undefined) throw new Error('a group is of a kind that was asked for');
        // The day itself is in no verdict, only whether it overtakes.
        const reached = { ...destination, crisisSince: group.isOvertaken === true ? today : null };
        return { group, reached, key: keyOf(group, destination, rulebook, today) };
      });
      const unknown = part.filter(({ key }) => key !== null && this.verdicts.outcomeOf(key) === undefined);
      const inputs = await this.renewals.inputsOf(tx, unknown.map(({ group }) => sampleOf(group))); // prettier-ignore
      for (const [index, { group, reached, key }] of part.entries()) {
        const by = { destination: reached, rulebook, today };
        if (key === null || !this.isOutcomeSame(group, key, inputs.get(sampleOf(group).caseRef), by)) otherwise.push(group.caseRefs);
        if (index % GROUPS_A_TURN === GROUPS_A_TURN - 1) await turn();
      }
    }
    return otherwise.flatMap((caseRefs) => caseRefs.split(' '));
  }

  private isOutcomeSame({ outcomeDigest }: AlikeReturns, key: string, input: string | undefined, by: Parameters<typeof judge>[1]): boolean {
    const known = this.verdicts.outcomeOf(key);
    if (known !== undefined) return known === outcomeDigest;
    const verdict = input === undefined ? null : judged(input, by);
    if (verdict?.outcomeDigest === outcomeDigest) this.verdicts.rememberOutcome(key, verdict);
    else if (verdict !== null) this.verdicts.remember(key, verdict);
    return verdict?.outcomeDigest === outcomeDigest;
  }
}

/** null: the file cannot be read. Its group is reviewed case by case then, which finds the one that is broken. */
function judged(input: string, by: Parameters<typeof judge>[1]): Verdict | null {
  try {
    return judge(JSON.parse(input) as ReviewCase, by);
  } catch {
    return null;
  }
}

const sampleOf = ({ sample }: AlikeReturns): RevisionOfCase => ({ caseRef: sample.slice(0, 36), revision: Number(sample.slice(37)) });

/** null: has to be reviewed by itself. */
function keyOf(group: AlikeReturns, destination: DestinationReading, rulebook: Rulebook, today: string): string | null {
  const { isOvertaken, scheme, hasTurned } = group;
  if (isOvertaken === null || scheme === null || hasTurned || !isSignedFor({ scheme }, rulebook)) return null;
  return keyOfAlike({ ...group, isOvertaken }, destination, rulebook, today);
}

function placesOf(
  regions: readonly (string | null)[],
  readings: readonly DestinationReading[],
  settled: readonly DestinationReading[] | undefined,
  rulebook: Rulebook,
): Place[] {
  const kinds = new Map<string, number>();
  return readings.map((reading, index) => {
    const { crisisSince, notes } = reading;
    const seen = seenOf(reading, rulebook);
    const kind = kinds.get(seen) ?? kinds.size;
    kinds.set(seen, kind);
    const before = settled?.[index];
    const hasChanged = before === undefined || before.crisisSince !== crisisSince || seenOf(before, rulebook) !== seen;
    return { region: regions[index] ?? null, kind, crisisSince, isNoted: notes.length > 0, hasChanged };
  });
}
