import { ReturnErased, ReturnSubmitted, ReviewsQuestion, RiskReviewCompleted, SupportConfirmed } from '@safeguard/contracts';
import { connect } from 'amqplib';
import type { ConfirmChannel } from 'amqplib';

type Attempt = (channel: ConfirmChannel) => Promise<unknown>;

const publishes =
  (exchange: string, key: string): Attempt =>
  (channel) => {
    channel.publish(exchange, key, Buffer.from('{}'));
    return channel.waitForConfirms();
  };

const listensTo =
  (exchange: string, key: string, name = ''): Attempt =>
  async (channel) =>
    channel.bindQueue((await channel.assertQueue(name, { exclusive: true, durable: false })).queue, exchange, key);

/** What the broker must refuse to a service's own account. */
export const FORBIDDEN: readonly (readonly [service: string, what: string, attempt: Attempt])[] = [
  ['gateway', 'publish a support confirmation', publishes('safeguard.events', SupportConfirmed.type)],
  ['gateway', 'put a message into intake’s queue', publishes('', 'intake.events')],
  ['gateway', 'ask for a case’s reviews', publishes('safeguard.direct', ReviewsQuestion.type)],
  ['gateway', 'listen to cases’ facts', listensTo('safeguard.events', ReturnSubmitted.type)],
  ['gateway', 'listen to everything', listensTo('safeguard.events', '#')],
  ['gateway', 'read intake’s queue', (channel) => channel.get('intake.events')],
  ['notification', 'publish a support confirmation', publishes('safeguard.events', SupportConfirmed.type)],
  ['notification', 'put a message into intake’s queue', publishes('', 'intake.events')],
  ['notification', 'route a message to intake’s queue', publishes('safeguard.direct', 'intake.events')],
  ['notification', 'ask for a case’s reviews', publishes('safeguard.direct', ReviewsQuestion.type)],
  ['notification', 'answer intake', publishes('safeguard.answers', 'intake.answers.any')],
  ['notification', 'listen to intake’s answers', listensTo('safeguard.answers', 'intake.answers.#', 'notification.answers.test')],
  ['country-risk', 'publish an erasure', publishes('safeguard.events', ReturnErased.type)],
  ['country-risk', 'unbind intake’s queue', (channel) => channel.unbindQueue('intake.events', 'safeguard.events', SupportConfirmed.type)],
  ['intake', 'publish a review', publishes('safeguard.events', RiskReviewCompleted.type)],
  ['intake', 'delete another service’s queue', (channel) => channel.deleteQueue('notification.events')],
];

/** Returns the reason for which the broker closed the channel, or `allowed`. */
export async function outcomeOf(url: string, attempt: Attempt): Promise<string> {
  const connection = await connect(url);
  connection.on('error', () => undefined); // The channel reports the refusal.
  const channel = await connection.createConfirmChannel();
  let outcome = 'allowed';
  channel.on('error', ({ message }: Error) => (outcome = message));
  await attempt(channel).catch(() => undefined);
  await connection.close();
  return outcome;
}
