import { Injectable } from '@nestjs/common';
import { referralNumberOf } from '@safeguard/contracts';
import type { AlertCode, ReferralRole, ReferralState } from '@safeguard/contracts';
import { isAllowed } from '@safeguard/identity';
import type { Act } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, NotFoundOrDenied, Problem, versionRequired } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { rolesOnReferral } from '../access/referral-roles.js';
import type { PartOf } from '../record/record-kind.js';
import { RECORD_KINDS } from '../record/record-kinds.js';
import type { ContentOf, FactsOf, RecordKind } from '../record/record-kinds.js';
import { Referral } from '../referral.entity.js';
import { joinedIds, joinedInto } from './joined-files.js';
import { readRevisionOf } from './read-revision.interceptor.js';
import { alertKeyOf, clearedAlert, raisedAlert } from './referral-alerts.js';
import { closingOf } from './referral-file.js';
import type { Reader, ReferralFile, ReferralRecord } from './referral-file.js';
import type { ReferralAlert } from './referral-rule.js';
import { ReferralStore } from './referral-store.service.js';
import type { ReferralListener, StoredFile } from './referral-store.service.js';
import { overwritesAnother, overwritesUnseen, revisionFor } from './revision.js';
import { nextRecord, decryptorOf } from './encrypted-records.js';
import type { DecryptRecord, ReferralCipher } from './encrypted-records.js';

export interface ReferralReading {
  /** Runs in the system context. */
  readonly tx: Tx;
  /** Contains every record. Filter with `mayRead` before showing any. */
  readonly file: ReferralFile;
  readonly now: Date;
  /** The caller's roles on this file that allow the action. */
  readonly roles: readonly ReferralRole[];
  readonly open: DecryptRecord;
}

export interface ReferralAct extends ReferralReading {
  /** Adds a record and returns its id. The record is stored when the action ends, and does not appear in `file`. */
  readonly add: <Kind extends RecordKind>(
    kind: Kind,
    facts: FactsOf<Kind> & PartOf,
    content?: ContentOf<Kind>,
    happenedAt?: Date,
  ) => string;
}

export interface ReferralAnswer {
  readonly referralId: string;
  /** The first record that was added, if any. */
  readonly recordId: string | null;
  readonly state: ReferralState;
}

type Work<Result> = (act: ReferralAct) => Result | Promise<Result>;
/** The work's result is included in the response only if it is an object. */
type AnswerWith<Result> = Result extends object ? ReferralAnswer & Result : ReferralAnswer;

/**
 * The only actions allowed on a closed referral. They may add only the record kinds marked `afterClosing`, but a possible identity match
 * can always be resolved.
 */
const AFTER_CLOSING: readonly Act[] = [
  ...(['referral.link', 'referral.invite', 'referral.retract', 'referral.consent'] as const),
  ...(['referral.challenge', 'referral.decide', 'referral.erase', 'referral.assist', 'referral.close'] as const),
];

/**
 * Whether the caller is the system or holds a signed link. A link holder has no roles; the code that verified the link has already checked
 * its permissions.
 */
const isTrusted = (caller: AccessContext): boolean => caller === SYSTEM || (caller.userId.startsWith('link|') && caller.roles.length === 0);

const notFound = (): Problem => new NotFoundOrDenied('There is no such referral, or you have no access to it.');
const changedSince = (revision: number): Problem =>
  new Problem('revision-changed', 412, 'Somebody has changed this since you read the referral. Read it again, then resend.', { revision });

function referralClosed(file: ReferralFile): Problem {
  const intoId = joinedInto(file);
  const fix = intoId === undefined ? 'An identifier must reopen it first' : `It continues in referral ${referralNumberOf(intoId)}`;
  return new Problem('referral-closed', 409, `This referral is closed. ${fix}.`);
}

/**
 * Whether a closed referral accepts this record. It can still be attached to another referral. A joined referral accepts no records about
 * the person.
 */
function fitsClosedFile(file: ReferralFile, kind: RecordKind, facts: object): boolean {
  if (joinedInto(file) !== undefined) return kind === 'retraction' || kind === 'access';
  return RECORD_KINDS[kind].afterClosing === true || (kind === 'closing' && 'attachedTo' in facts);
}

function authorRole(kind: RecordKind, caller: AccessContext, roles: readonly ReferralRole[]): string {
  if (isTrusted(caller)) return caller === SYSTEM ? 'system' : 'link';
  const { addedBy } = RECORD_KINDS[kind];
  const role = roles.find((each) => addedBy.includes(each));
  if (role === undefined) throw new Problem('forbidden', 403, `Only these roles may record this: ${addedBy.join(', ')}.`);
  return role;
}

/**
 * Wraps every action on a referral. It handles permissions, locking, records, derived state, alerts and the audit entry in one transaction.
 */
@Injectable()
export class ReferralFiles {
  constructor(
    private readonly transactions: Transactions,
    private readonly store: ReferralStore,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Performs an action for an `@Idempotent()` handler. Throws `not-found` (404) or `referral-closed` (409). */
  act<Result>(caller: AccessContext, referralId: string, right: Act, work: Work<Result>): Promise<AnswerWith<Result>> {
    return this.transactions.answer(caller, (tx) => this.actIn(tx, caller, referralId, right, work));
  }

  /**
   * Performs an action within an existing transaction that runs in the caller's context. `SYSTEM` needs no permission and may act on a
   * closed referral.
   */
  async actIn<Result>(tx: Tx, caller: AccessContext, referralId: string, right: Act, work: Work<Result>): Promise<AnswerWith<Result>> {
    const added: ReferralRecord[] = [];
    const { id, now, state, result } = await asSystem(tx, async () => {
      // Follows a join for an external body's decision or opinion and for a consent withdrawal, which must reach the referral in which the
      // person's case continues.
      const follow = isTrusted(caller) || right === 'referral.consent';
      const { stored, seal: cipher, reading, reader } = await this.enter(tx, caller, referralId, right, { lock: true, follow });
      const { file } = stored;
      const isClosed = caller !== SYSTEM && closingOf(file) !== undefined;
      if (isClosed && !AFTER_CLOSING.includes(right)) throw referralClosed(file);
      const revision = isTrusted(caller) ? undefined : readRevisionOf(file.referralId);
      const add: ReferralAct['add'] = (kind, facts, content, happenedAt) => {
        if (isClosed && right !== 'referral.link' && !fitsClosedFile(file, kind, facts)) throw referralClosed(file);
        const role = authorRole(kind, caller, reading.roles);
        const author = { recordedBy: caller.userId, organisation: caller.organisation, role, recordedAt: reading.now };
        const record: ReferralRecord = nextRecord([...file.history, ...added], { kind, facts, content, happenedAt }, author, cipher);
        added.push(record);
        if (revision === 'none' && overwritesAnother(record, file, reader))
          throw versionRequired('the referral’s revision in If-Match', revisionFor(file, reader));
        if (typeof revision === 'number' && overwritesUnseen(record, file, reader, revision)) throw changedSince(revisionFor(file, reader));
        return record.recordId;
      };
      const done = await work({ ...reading, add });
      return {
        id: file.referralId,
        now: reading.now,
        result: done,
        state: await this.store.append(tx, stored, added, caller, reading.now),
      };
    });
    const recordIds = added.map(({ recordId }) => recordId);
    await recordAudit(tx, { action: right, caller, subject: id, detail: { recordIds } }, now);
    return { referralId: id, recordId: recordIds[0] ?? null, state, ...(typeof result === 'object' ? result : {}) } as AnswerWith<Result>;
  }

  /** Relies on row-level security, so `tx` must run in the caller's context. Throws `not-found` (404). */
  async requireVisible(tx: Tx, referralId: string): Promise<void> {
    if (!(await tx.getRepository(Referral).existsBy({ referralId }))) throw notFound();
  }

  /** Checks the caller's permission before a long upload, and logs nothing. Throws `not-found` (404) or `referral-closed` (409). */
  requireOpen(caller: AccessContext, referralId: string, right: Act): Promise<void> {
    return this.transactions.run(caller, async (tx) => {
      const { file } = (await asSystem(tx, () => this.enter(tx, caller, referralId, right))).stored;
      if (closingOf(file) !== undefined) throw referralClosed(file);
    });
  }

  /** Reads a referral and logs the access. Throws `not-found` (404). */
  read<View>(
    caller: AccessContext,
    referralId: string,
    right: Act,
    view: (reading: ReferralReading) => View | Promise<View>,
    detail: Readonly<Record<string, string | undefined>> = {},
  ): Promise<View> {
    return this.transactions.run(caller, async (tx) => {
      // Row-level security is checked before the system context is entered.
      if (!isTrusted(caller)) await this.requireVisible(tx, referralId);
      const result = await asSystem(tx, async () => view((await this.enter(tx, caller, referralId, right)).reading));
      await recordAudit(tx, { action: right, caller, subject: referralId, detail }, this.clock.now());
      return result;
    });
  }

  /** Loads referrals without checking permissions or fetching keys. */
  async load(tx: Tx, referralIds: readonly string[], options?: { readonly lock: boolean }): Promise<ReferralFile[]> {
    return (await asSystem(tx, () => this.store.load(tx, referralIds, options))).map(({ file }) => file);
  }

  /** Loads a referral or, if it was joined to another, the referral in which the case continues. */
  async loadCurrent(tx: Tx, referralId: string): Promise<ReferralFile | undefined> {
    return (await asSystem(tx, () => this.store.loadCurrent(tx, referralId)))?.file;
  }

  /**
   * Returns the current identity, then earlier identities and the identities in attached referrals. The list is empty if the person is
   * unidentified.
   */
  identitiesOf(file: ReferralFile): Promise<Identity[]> {
    return this.store.identitiesOf(file);
  }

  /** Checks no permissions. */
  decryptorFor(file: ReferralFile): Promise<DecryptRecord> {
    return this.store.decryptorFor(file);
  }

  listen(listener: ReferralListener): void {
    this.store.listeners.push(listener);
  }

  /** Raises an alert that no rule clears. */
  async alert(tx: Tx, file: ReferralFile, alert: ReferralAlert, now: Date): Promise<void> {
    const invited = await asSystem(tx, () => this.store.invited(tx, file.referralId));
    await this.outbox.add(tx, [raisedAlert(file, alert, invited, now)]);
  }

  async clear(tx: Tx, file: ReferralFile, code: AlertCode, subject: string, now: Date): Promise<void> {
    await this.outbox.add(tx, [clearedAlert(file, alertKeyOf({ code, subject }), now)]);
  }

  private async enter(
    tx: Tx,
    caller: AccessContext,
    referralId: string,
    right: Act,
    { lock = false, follow = false } = {},
  ): Promise<{ stored: StoredFile; seal: ReferralCipher; reading: ReferralReading; reader: Reader }> {
    const stored = follow ? await this.store.loadCurrent(tx, referralId, { lock }) : (await this.store.load(tx, [referralId], { lock }))[0];
    if (stored === undefined) throw notFound();
    const { file } = stored;
    const invited = await this.store.invited(tx, file.referralId);
    const invitedAs = invited.filter(({ userId }) => userId === caller.userId).map(({ role }) => role);
    const held = rolesOnReferral(caller, file.organisation, invitedAs);
    const allowing = (act: Act): ReferralRole[] => held.filter((role) => isAllowed([role], act));
    const roles = allowing(right);
    if (roles.length === 0 && !isTrusted(caller)) throw notFound();
    const cipher = await this.cipherOf(file.referralId);
    const joined = new Map(await Promise.all(joinedIds(file).map(async (id) => [id, await this.cipherOf(id)] as const)));
    const reading = { tx, file, now: this.clock.now(), roles, open: decryptorOf(cipher, joined) };
    return { stored, seal: cipher, reading, reader: { organisation: caller.organisation, roles: allowing('referral.read') } };
  }

  /**
   * Returns a cipher that fails only when the key is used. Reporting a missing person or withdrawing consent must work while the key store
   * is down.
   */
  private cipherOf(referralId: string): Promise<ReferralCipher> {
    return this.vault.openCase(referralId).catch((error: unknown) => {
      const fail = (): never => {
        throw error;
      };
      return { encrypt: fail, decrypt: fail };
    });
  }
}
