/** A minimal service process with a database. It runs each statement that its parent sends, and reports the result. */
import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { PersistenceModule } from '@safeguard/persistence';
import { isUnavailable, startService } from '@safeguard/platform';
import { DataSource } from 'typeorm';

@Module({ imports: [PersistenceModule.forRoot({ url: process.env['DATABASE_URL'] ?? '', entities: [] })] })
class AskingModule {
  constructor(source: DataSource) {
    process.on('message', (statement: string) => {
      source.query(statement).then(
        () => process.send?.('done'),
        (error: unknown) => process.send?.(isUnavailable(error) ? 'unavailable' : 'failed'),
      );
    });
  }
}

process.on('disconnect', () => process.exit());
await startService({ name: 'asking', module: AskingModule });
process.send?.('ready');
