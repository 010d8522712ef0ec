import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import { SystemClock } from '@safeguard/platform';
import type { Clock, Seal } from '@safeguard/platform';
import { errors } from 'oidc-provider';
import type { Adapter, AdapterPayload } from 'oidc-provider';
import type { Accounts } from '../account/accounts.service.js';
import { digestOf } from '../credential/secrets.js';
import * as queries from './provider-record.queries.js';
import type { ProviderRecord } from './provider-record.queries.js';

/** From the proof of who somebody is. */
export const SESSION_S = 8 * 3_600;
const PURPOSE = 'provider-record';
const END_WITH_GRANT = new Set(['AccessToken', 'AuthorizationCode', 'RefreshToken']);

/**
 * Where the provider keeps sessions, codes, tokens and grants, so that every replica knows them and they survive a restart.
 * Their names are what browsers and the gateway show to be let in: only digests are stored, and the rest is sealed.
 */
export class ProviderRecords implements Adapter {
  // Real time, as the provider counts it.
  private readonly providersClock = new SystemClock();

  constructor(
    private readonly model: string,
    private readonly transactions: Transactions,
    private readonly seal: Seal,
    private readonly clock: Clock,
    private readonly accounts: Pick<Accounts, 'isVoid'>,
  ) {}

  async upsert(id: string, payload: AdapterPayload): Promise<void> {
    const { uid, grantId, accountId, exp } = payload;
    const record = {
      model: this.model,
      record: digestOf(id),
      sealed: await this.seal.seal(PURPOSE, '', payload),
      uid: uid === undefined ? null : digestOf(uid),
      grant: grantId === undefined || !END_WITH_GRANT.has(this.model) ? null : digestOf(grantId),
      account: accountId === undefined ? null : digestOf(accountId),
      expiresAt: exp === undefined ? null : new Date(exp * 1_000),
    };
    await this.run((tx) => queries.putRecord(tx, record));
  }

  async find(id: string): Promise<AdapterPayload | undefined> {
    return this.opened(await this.run((tx) => queries.findRecord(tx, this.model, digestOf(id))));
  }

  async findByUid(uid: string): Promise<AdapterPayload | undefined> {
    return this.opened(await this.run((tx) => queries.findRecordByUid(tx, this.model, digestOf(uid))));
  }

  /** Devices without a browser do not sign in here. */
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

  private async opened(record: ProviderRecord | undefined): Promise<AdapterPayload | undefined> {
    if (record === undefined) return undefined;
    const payload = (await this.seal.open(PURPOSE, '', record.sealed)) as AdapterPayload;
    // The provider gives a session its whole life again whenever it is shown.
    if (payload.loginTs !== undefined && (payload.loginTs + SESSION_S) * 1_000 <= this.providersClock.now().getTime()) return undefined;
    // Deleting them is not enough: a request under way writes its session back, and a sign-in that was held back begins a new one.
    const { accountId, ts } =
      this.model === 'Session' ? { accountId: payload.accountId, ts: payload.loginTs } : (payload.result?.login ?? {});
    if (accountId !== undefined && (await this.accounts.isVoid(accountId, ts))) return undefined;
    return record.consumedAt === null ? payload : { ...payload, consumed: Math.floor(record.consumedAt.getTime() / 1_000) };
  }
}
