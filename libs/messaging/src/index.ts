export { clearQueues, hasConsumers, requestResend } from './broker-administration.js';
export { runWithCauses } from './cause.js';
export { DeadLetterAlerts } from './dead-letter-alerts.service.js';
export { declareTopology } from './declare-topology.js';
export { DeliveryContext } from './delivery.js';
export type { Received } from './delivery.js';
export { ErasedCases } from './erased-cases.js';
export { ErasedCasesConsumer } from './erased-cases.consumer.js';
export type { ReduceCases } from './erased-cases.js';
export { erasedAmong, erasedCasesSql } from './erased-cases.queries.js';
export { NoAnswer, Reject } from './failure.js';
export { Inbox } from './inbox.js';
export { LiveFeed } from './live-feed.js';
export type { LiveFeedOptions, LiveListener, LiveMessage } from './live-feed.js';
export { MessagingModule } from './messaging.module.js';
export type { MessagingModuleOptions, MessagingTuning } from './messaging.options.js';
export { SecondPersonCheck } from './second-person-check.js';
export type { Signer } from './second-person-check.js';
export { Outbox } from './outbox.js';
export { QueueDepth } from './queue-depth.service.js';
export { RabbitMqClient } from './rabbitmq.client.js';
export { RabbitMqServer } from './rabbitmq.server.js';
export { StalledLog } from './stalled-log.js';
export { StalledWork } from './stalled-work.js';
export { EVENTS_EXCHANGE, LIVE_EXCHANGE } from './topology.js';
export { within } from './within.js';

/** The outbox, inbox and dead-letter tables. Each service adds its own policies and grants. */
export const MESSAGING_SQL: URL = new URL('./database/', import.meta.url);
