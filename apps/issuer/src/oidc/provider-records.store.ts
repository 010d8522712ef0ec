import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import { SystemClock } from '@safeguard/platform';
import type { Clock, KeyFileCipher } from '@safeguard/platform';
import { errors } from 'oidc-provider';
import type { Adapter, AdapterPayload } from 'oidc-provider';
import type { Accounts } from '../account/accounts.service.js';
import { digestOf } from '../credential/secrets.js';
import * as queries from './provider-record.queries.js';
import type { ProviderRecord } from './provider-record.queries.js';

/** A session's lifetime in seconds, counted from sign-in. */
export const SESSION_S = 8 * 3_600;
const PURPOSE = 'provider-record';
const END_WITH_GRANT = new Set(['AccessToken', 'AuthorizationCode', 'RefreshToken']);

/**
 * Stores the provider's sessions, codes, tokens and grants, so that all replicas share them and they survive a restart. Their ids are
 * credentials, so only digests are stored, and the rest is encrypted.
 */
export class ProviderRecords implements Adapter {
  // Uses real time, as the provider does.
  private readonly providerClock = new SystemClock();

  constructor(
    private readonly model: string,
    private readonly transactions: Transactions,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    private readonly accounts: Pick<Accounts, 'isVoid'>,
  ) {}

  async upsert(id: string, payload: AdapterPayload): Promise<void> {
    const { uid, grantId, accountId, exp } = payload;
    const record = {
      model: this.model,
      record: digestOf(id),
      sealed: await this.cipher.encrypt(PURPOSE, '', payload),
      uid: uid === undefined ? null : digestOf(uid),
      grant: grantId === undefined || !END_WITH_GRANT.has(this.model) ? null : digestOf(grantId),
      account: accountId === undefined ? null : digestOf(accountId),
      expiresAt: exp === undefined ? null : new Date(exp * 1_000),
    };
    await this.run((tx) => queries.putRecord(tx, record));
  }

  async find(id: string): Promise<AdapterPayload | undefined> {
    return this.decrypted(await this.run((tx) => queries.findRecord(tx, this.model, digestOf(id))));
  }

  async findByUid(uid: string): Promise<AdapterPayload | undefined> {
    return this.decrypted(await this.run((tx) => queries.findRecordByUid(tx, this.model, digestOf(uid))));
  }

  /** The device flow is not supported. */
  findByUserCode(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  async consume(id: string): Promise<void> {
    if (!(await this.run((tx) => queries.consumeRecord(tx, this.model, digestOf(id), this.clock.now()))))
      throw new errors.InvalidGrant('it was used already');
  }

  destroy(id: string): Promise<void> {
    return this.run((tx) => queries.deleteRecord(tx, this.model, digestOf(id)));
  }

  revokeByGrantId(grantId: string): Promise<void> {
    return this.run((tx) => queries.deleteRecordsOfGrant(tx, digestOf(grantId)));
  }

  private run<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.transactions.run(SYSTEM, work);
  }

  private async decrypted(record: ProviderRecord | undefined): Promise<AdapterPayload | undefined> {
    if (record === undefined) return undefined;
    const payload = (await this.cipher.decrypt(PURPOSE, '', record.sealed)) as AdapterPayload;
    // The provider renews a session's whole lifetime on every use, so the absolute limit is enforced here.
    if (payload.loginTs !== undefined && (payload.loginTs + SESSION_S) * 1_000 <= this.providerClock.now().getTime()) return undefined;
    // Also checks whether the sign-in is void, because deleting sessions is not enough. A request in flight writes its session back, and a
    // delayed sign-in starts a new session.
    const { accountId, ts } =
      this.model === 'Session' ? { accountId: payload.accountId, ts: payload.loginTs } : (payload.result?.login ?? {});
    if (accountId !== undefined && (await this.accounts.isVoid(accountId, ts))) return undefined;
    return record.consumedAt === null ? payload : { ...payload, consumed: Math.floor(record.consumedAt.getTime() / 1_000) };
  }
}
