import { Injectable } from '@nestjs/common';
import type { ReferralState } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { In, IsNull } from 'typeorm';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';
import { Mechanisms } from '../mechanism/mechanisms.service.js';
import { ReferralAccess } from '../referral-access.entity.js';
import { StoredRecord } from '../referral-record.entity.js';
import { ReferralToken } from '../referral-token.entity.js';
import { Referral } from '../referral.entity.js';
import { countsAsChild, isReferredAsChild, personOf } from './person.js';
import { alertKeyOf, clearedAlert, raisedAlert } from './referral-alerts.js';
import { recordsOf, withHistory } from './referral-file.js';
import type { ReferralFile, ReferralRecord } from './referral-file.js';
import { derive } from './referral-rules.js';
import { identitiesIn, openerOf, withSilentGrants } from './sealed-records.js';

export interface ReferralChange {
  /** After the change. */
  readonly file: ReferralFile;
  /** Empty when only time has passed. */
  readonly added: readonly ReferralRecord[];
  readonly retracted: readonly ReferralRecord[];
  readonly caller: AccessContext;
  readonly now: Date;
}

/** How other features follow a referral. Both run in the transaction of the change, as the system, with the referral locked. */
export interface ReferralListener {
  changed?(tx: Tx, change: ReferralChange): Promise<void>;
  erasing?(tx: Tx, file: ReferralFile): Promise<void>;
}

/** A file with the row that it was read from. */
export interface StoredFile {
  readonly row: Referral;
  readonly file: ReferralFile;
}

const isAboutIdentity = ({ kind, sealed }: ReferralRecord): boolean => (kind === 'form' || kind === 'details') && sealed !== null;

/** Reads and writes referral files. It checks no rights, so every method needs the system context. */
@Injectable()
export class ReferralStore {
  readonly listeners: ReferralListener[] = [];

  constructor(
    private readonly mechanisms: Mechanisms,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
  ) {}

  async load(tx: Tx, referralIds: readonly string[], { lock = false } = {}): Promise<StoredFile[]> {
    const where = { referralId: In(referralIds) };
    // This mode lets other transactions add rows that refer to the referral.
    const locking = lock ? { lock: { mode: 'for_no_key_update' as const } } : {};
    const rows = await tx.getRepository(Referral).find({ where, order: { referralId: 'ASC' }, ...locking });
    const histories = new Map<string, ReferralRecord[]>(rows.map(({ referralId }) => [referralId, []]));
    for (const record of await tx.getRepository(StoredRecord).find({ where, order: { position: 'ASC' } }))
      histories.get(record.referralId)?.push(record as ReferralRecord);
    const files: StoredFile[] = [];
    for (const row of rows) {
      const { referralId, organisation, referredBy, referrerOrganisation, referrerKind, referredAt } = row;
      const mechanism = await this.mechanisms.of(tx, row);
      const head = { referralId, organisation, referredBy, referrerOrganisation, referrerKind, referredAt, mechanism };
      files.push({ row, file: withHistory(head, histories.get(referralId) ?? []) });
    }
    return files;
  }

  invited(tx: Tx, referralId: string): Promise<ReferralAccess[]> {
    return tx.getRepository(ReferralAccess).find({ where: { referralId, endedAt: IsNull() }, order: { grantedAt: 'ASC' } });
  }

  async identitiesOf(file: ReferralFile): Promise<Identity[]> {
    return identitiesIn(file, openerOf(await this.vault.openCase(file.referralId)));
  }

  /** Rewrites the blind index of a file. */
  async index(tx: Tx, file: ReferralFile): Promise<void> {
    const { referralId } = file;
    const tokens = new Map<string, ReferralToken>();
    const age = { mayBeChild: isReferredAsChild(file) };
    for (const found of (await this.identitiesOf(file)).flatMap((identity) => this.vault.searchTokens(identity, age))) {
      const token = String(found.token);
      const known = tokens.get(token);
      tokens.set(token, {
        ...{ token, referralId },
        identifying: found.identifying || known?.identifying === true,
        tentative: found.tentative || known?.tentative === true,
      });
    }
    await tx.getRepository(ReferralToken).delete({ referralId });
    if (tokens.size > 0) await tx.getRepository(ReferralToken).insert([...tokens.values()]);
  }

  /** Appends records to a locked file, stores what follows from them, and tells the listeners. */
  async append(tx: Tx, before: StoredFile, records: readonly ReferralRecord[], caller: AccessContext, now: Date): Promise<ReferralState> {
    const { referralId, history } = before.file;
    const file = withSilentGrants(withHistory(before.file, [...history, ...records]), now);
    const added = file.history.slice(history.length);
    const retractedIds = recordsOf({ records: added }, 'retraction').map(({ facts }) => facts.recordId);
    const retracted = history.filter(({ recordId }) => retractedIds.includes(recordId));
    if (added.length > 0)
      await tx.getRepository(StoredRecord).insert(added.map((each) => ({ ...each, referralId, readers: [...each.readers] })));
    const isNewlyChild = isReferredAsChild(file) && !isReferredAsChild(before.file);
    if (isNewlyChild || [...added, ...retracted].some(isAboutIdentity)) await this.index(tx, file);
    const state = await this.storeDerived(tx, { row: before.row, file }, now);
    for (const listener of this.listeners) await listener.changed?.(tx, { file, added, retracted, caller, now });
    return state;
  }

  private async storeDerived(tx: Tx, { row, file }: StoredFile, now: Date): Promise<ReferralState> {
    const { alerts, state, dueFor, dueAt, nextChangeAt, closedAt, eraseAt } = derive(file, now);
    const { ageGroup, urgency } = personOf(file);
    const keys = alerts.map(alertKeyOf);
    await tx.getRepository(Referral).update(file.referralId, {
      ...{ state, dueFor, dueAt, nextChangeAt, closedAt, eraseAt },
      isChild: countsAsChild(ageGroup),
      urgency: [...(urgency ?? [])],
      alerts: keys,
    });
    const fresh = alerts.filter((alert) => !row.alerts.includes(alertKeyOf(alert)));
    const invited = fresh.length === 0 ? [] : await this.invited(tx, file.referralId);
    await this.outbox.add(tx, [
      ...fresh.map((alert) => raisedAlert(file, alert, invited, now)),
      ...row.alerts.filter((key) => !keys.includes(key)).map((key) => clearedAlert(file, key, now)),
    ]);
    return state;
  }
}
