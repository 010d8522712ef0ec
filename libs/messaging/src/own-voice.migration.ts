import type { ServiceName } from '@safeguard/contracts';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What stands before the dot in the types of the events that each service sends. */
const TOPICS: Readonly<Record<ServiceName, string>> = {
  intake: '{attention,return,evidence-letter}',
  'country-risk': '{attention,risk-review,country-risk}',
  'reintegration-partner': '{attention,support,arrival,follow-up,concern,letter}',
  notification: '{attention,alert,organisation}',
};

/**
 * The relay sends whatever an outbox holds: with the password of one database, anybody could have a case erased in the others, or make
 * an accomplice the partner that reads her name. Exchange '' is a queue by its name, which a replay needs; CC and BCC are further
 * addresses (RabbitMQ, sender-selected distribution).
 */
export function ownVoiceMigration(service: ServiceName): new () => MigrationInterface {
  return class OwnVoice1780900000900 implements MigrationInterface {
    readonly name = 'OwnVoice1780900000900';
    async up(db: QueryRunner): Promise<void> {
      await db.query(`
ALTER TABLE outbox ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}' AND CASE exchange
  WHEN '' THEN routing_key = '${service}.events'
  ELSE split_part(routing_key, '.', 1) = ANY ('${TOPICS[service]}') AND routing_key IS NOT DISTINCT FROM headers ->> 'cloudEvents:type' END)`);
    }
    async down(db: QueryRunner): Promise<void> {
      await db.query('ALTER TABLE outbox DROP CONSTRAINT outbox_own_voice');
    }
  };
}
