import { useTranslation } from 'react-i18next';

/** `intake.retry.10s`: the part after the service says what waits there. */
const KIND_OF_QUEUE = /\.(events|bulk|requests|retry|dead)\b/;

/** What a message between the services says, and what a queue holds; of a kind that nobody described, as the broker calls it. */
export function useMessageNames() {
  const { t, i18n } = useTranslation('messages');
  const said = (key: string, otherwise: string): string =>
    i18n.exists(key, { ns: 'messages' }) ? t(key as 'return.submitted') : otherwise;
  return {
    messageName: (type: string) => said(type, type),
    queueName: (queue: string) => said(`queue.${KIND_OF_QUEUE.exec(queue)?.[1] ?? ''}`, queue),
  };
}
