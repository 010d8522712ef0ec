import { Logger } from '@nestjs/common';
import { AttentionCleared, messageOf, NIL_UUID, ReturnErased } from '@safeguard/contracts';
import { asSystem, SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import type { Clock } from '@safeguard/platform';
import { isUUID } from 'class-validator';
import { alertKeyOf, fieldsOf, lostMessageAlert, matterOf } from './dead-letter-alert.js';
import {
  deleteLetters,
  endLetters,
  lettersAbout,
  lettersAfter,
  lockAlerts,
  markTold,
  openAmong,
  standingAlerts,
  untoldLetters,
} from './dead-letter-alerts.queries.js';
import type { UntoldLetter } from './dead-letter-alerts.queries.js';
import type { LostMatter } from './dead-letter-alert.js';
import type { Messaging } from './messaging.options.js';
import type { Outbox } from './outbox.js';
import { deleteSentAbout } from './sent-message.queries.js';

const AT_A_TIME = 100;
const LOOKED_AT = 1_000;

/**
 * Whoever must act hears of dead letters (AL-33). It looks at what lies in the table, so it needs no handler, and of what cannot be told now
 * it tells later. An alert is sent once while any letter stands behind it: so one that becomes a dead letter itself goes round no circle.
 */
export class DeadLetterAlerts {
  private readonly logger = new Logger('DeadLetterAlerts');
  private lookedAt = NIL_UUID;

  constructor(
    private readonly messaging: Messaging,
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Tells of every open letter that nobody was told of, and forgets some of those that should not be here any more. Never rejects: the
   * letters are safe, and looked at again within a minute.
   */
  async raise(): Promise<void> {
    try {
      for (let told = AT_A_TIME; told === AT_A_TIME;) told = await this.transactions.run(SYSTEM, (tx) => this.raiseSome(tx));
      this.lookedAt = await this.transactions.run(SYSTEM, (tx) => this.forgetErased(tx, this.lookedAt));
    } catch (error) {
      this.logger.error({ err: error }, 'nobody could be told of dead letters yet');
    }
  }

  /** Messages that an operator sent again were handled. */
  async handled(deadLetterIds: readonly string[]): Promise<void> {
    if (deadLetterIds.length > 0) await this.transactions.run(SYSTEM, (tx) => this.end(tx, deadLetterIds));
  }

  /** These letters need nobody any more: alerts that no other stands behind are over. */
  async end(tx: Tx, deadLetterIds: readonly string[]): Promise<void> {
    if (deadLetterIds.length === 0) return;
    await asSystem(tx, async () => {
      await lockAlerts(tx);
      const over = await endLetters(tx, deadLetterIds);
      const at = this.clock.now().toISOString();
      await this.outbox.add(
        tx,
        over.map((dedupeKey) => messageOf(AttentionCleared, { dedupeKey, at })),
      );
    });
  }

  /** The persons of these cases were erased: dead letters and sent messages may hold facts of them too (docs/concepts/data-protection.md). */
  async forget(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    await deleteSentAbout(tx, caseRefs);
    await this.remove(tx, await lettersAbout(tx, caseRefs));
  }

  /**
   * Letters about persons who are erased already: told of by a version that did not forget them, or back from a backup. Looks at some after
   * the named one, and answers where to go on; after the last one from the beginning.
   */
  private async forgetErased(tx: Tx, after: string): Promise<string> {
    const letters = await lettersAfter(tx, after, LOOKED_AT);
    const refs = new Set(letters.flatMap(({ names }) => names.filter((name) => isUUID(name))));
    const erased = refs.size === 0 ? new Set<string>() : await this.messaging.erasedAmong(tx, [...refs]);
    const late = letters.filter(({ names }) => names.some((name) => erased.has(name)));
    await this.remove(
      tx,
      late.map(({ deadLetterId }) => deadLetterId),
    );
    return letters.length < LOOKED_AT ? NIL_UUID : (letters.at(-1)?.deadLetterId ?? NIL_UUID);
  }

  /** Of these letters about erased persons, those that protect nobody; answers with them. */
  private async remove(tx: Tx, deadLetterIds: readonly string[]): Promise<ReadonlySet<string>> {
    const gone = new Set(deadLetterIds);
    if (gone.size === 0) return gone;
    for (const { deadLetterId, type, body, isReplayed } of await openAmong(tx, deadLetterIds))
      if (isReplayed || this.messaging.outlastsErasure(type, fieldsOf(body))) gone.delete(deadLetterId);
    await this.end(tx, [...gone]);
    const replayedInVain = await deleteLetters(tx, [...gone]);
    // Their replay failed and has just been deleted, so nothing is pending for them.
    await this.end(tx, replayedInVain);
    await deleteLetters(tx, replayedInVain);
    return gone;
  }

  private async raiseSome(tx: Tx): Promise<number> {
    await lockAlerts(tx);
    const { service, authoritiesOf } = this.messaging;
    const untold = (await untoldLetters(tx, AT_A_TIME)).map((letter) => ({ ...letter, matter: matterOf(letter) }));
    const late = await this.remove(tx, await this.lateAmong(tx, untold));
    const letters = untold
      .filter(({ deadLetterId }) => !late.has(deadLetterId))
      .map((letter) => ({ ...letter, key: alertKeyOf(service, letter.type, letter.matter) }));
    if (letters.length === 0) return untold.length;
    const news = new Map(letters.map((letter) => [letter.key, letter]));
    for (const key of await standingAlerts(tx, [...news.keys()])) news.delete(key);
    await markTold(tx, letters);
    // What died again stands in the place of what it was before.
    await this.end(
      tx,
      letters.flatMap(({ replayOf }) => replayOf ?? []),
    );
    const known = await authoritiesOf(
      tx,
      [...news.values()].flatMap(({ matter }) => matter.caseRef ?? []),
    );
    const at = this.clock.now();
    // The message's word first: it may be the very one that says that another authority has the case.
    const alerts = [...news.values()].map(({ type, matter }) =>
      lostMessageAlert(service, type, { ...matter, authority: matter.authority ?? known.get(matter.caseRef ?? '') ?? null }, at),
    );
    await this.outbox.add(tx, alerts);
    return untold.length;
  }

  /** What died of a case after its person was erased; but for word of an erasure, which still has to be heard. */
  private async lateAmong(tx: Tx, letters: readonly (UntoldLetter & { readonly matter: LostMatter })[]): Promise<string[]> {
    const refs = letters.flatMap(({ type, matter }) => (type === ReturnErased.type ? [] : (matter.caseRef ?? [])));
    const erased = refs.length === 0 ? new Set<string>() : await this.messaging.erasedAmong(tx, refs);
    const late = letters.filter(({ type, matter }) => type !== ReturnErased.type && erased.has(matter.caseRef ?? ''));
    return late.map(({ deadLetterId }) => deadLetterId);
  }
}
