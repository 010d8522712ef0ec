import { useTranslation } from 'react-i18next';

/** In a queue name such as `intake.retry.10s`, the part after the service is the queue's kind. */
const KIND_OF_QUEUE = /\.(events|bulk|requests|retry|dead)\b/;

/** Returns readable names for message types and queues. An unknown one keeps the broker's name. */
export function useMessageNames() {
  const { t, i18n } = useTranslation('messages');
  const translateOr = (key: string, fallback: string): string =>
    i18n.exists(key, { ns: 'messages' }) ? t(key as 'return.submitted') : fallback;
  return {
    messageName: (type: string) => translateOr(type, type),
    queueName: (queue: string) => translateOr(`queue.${KIND_OF_QUEUE.exec(queue)?.[1] ?? ''}`, queue),
  };
}
