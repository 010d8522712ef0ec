import { Global, Inject, Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import { loadConfig } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import type { EntityTarget, ObjectLiteral } from 'typeorm';
import { PoolConfig } from './pool.config.js';
import { AS_SERVICES_CONNECT } from './preparing-client.js';
import type { PreparingClient } from './preparing-client.js';
import { sameDatabaseCheck } from './same-database.js';
import { Transactions } from './transactions.js';

export interface PersistenceOptions {
  readonly url: string;
  readonly entities: readonly EntityTarget<ObjectLiteral>[];
  /** For a pool that needs fewer connections than `DATABASE_POOL_SIZE`. */
  readonly poolSize?: number;
  /** A service with several database roles has one module for each, by name. */
  readonly name?: string;
  /** For a command that reads and ends: a standby will do. */
  readonly takesAnyCopy?: boolean;
}

/** Injection token of the `Transactions` of a named role; without a name the class itself is the token. */
export function transactionsToken(name?: string): string | typeof Transactions {
  return name === undefined ? Transactions : `Transactions:${name}`;
}

export const InjectTransactions = (name?: string): ParameterDecorator => Inject(transactionsToken(name));

const MAX_STATEMENT_MS = 60_000;
/** Connections that outlast a quiet spell: a new one has to read and plan every statement and trigger anew, which doubles what an act takes. */
const KEPT_WARM = 2;
/** The others outlast the pause between two screens of one person, which the ten seconds of `pg` do not. */
const OTHERS_KEPT_MS = 300_000;

/** TypeORM on one database role: no synchronisation, no subscribers, statements bounded in time. */
@Global()
@Module({})
export class PersistenceModule {
  static forRoot(options: PersistenceOptions): DynamicModule {
    const { name } = options;
    const checkCopy = options.takesAnyCopy === true ? undefined : sameDatabaseCheck();
    return {
      module: PersistenceModule,
      global: true,
      imports: [
        TypeOrmModule.forRoot({
          type: 'postgres',
          url: options.url,
          ...(name === undefined ? {} : { name }),
          entities: [...options.entities] as never,
          synchronize: false,
          installExtensions: false,
          migrationsRun: false,
          logging: false,
          retryAttempts: 20,
          retryDelay: 1_000,
          poolSize: Math.min(options.poolSize ?? Infinity, loadConfig(PoolConfig).DATABASE_POOL_SIZE),
          applicationName: name ?? 'return-safeguard',
          extra: {
            ...AS_SERVICES_CONNECT,
            onConnect: async (client: PreparingClient) => {
              await client.configure();
              await checkCopy?.(client);
            },
            statement_timeout: MAX_STATEMENT_MS,
            idle_in_transaction_session_timeout: MAX_STATEMENT_MS,
            connectionTimeoutMillis: 10_000,
            min: KEPT_WARM,
            idleTimeoutMillis: OTHERS_KEPT_MS,
            // A firewall forgets what is silent for long, and tells neither side.
            keepAlive: true,
            keepAliveInitialDelayMillis: 60_000,
          },
        }),
      ],
      providers: [
        {
          provide: transactionsToken(name),
          inject: [name === undefined ? DataSource : getDataSourceToken(name)],
          useFactory: (dataSource: DataSource) => new Transactions(dataSource),
        },
      ],
      exports: [transactionsToken(name), TypeOrmModule],
    };
  }
}
