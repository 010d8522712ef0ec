import { Alert, Button, Text, Title } from '@mantine/core';
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { TextForm } from '../../shared/ui/text-form.js';

interface Props {
  readonly caseRef: string;
  /** Where the page knows: once a halt is over, the own word is no longer shown as one that holds. */
  readonly isHalted?: boolean;
  /** Nothing halts by itself any more: people are called. */
  readonly isOnTheWay?: boolean;
  readonly id?: string;
  readonly children?: ReactNode;
}

/** A stop was recorded without its reasons: this is their only copy. */
export function WordsLost({ words }: { readonly words: string }) {
  const { t } = useTranslation('case');
  return (
    <Alert color="yellow" mb="xs">
      {t('stop.words-lost')}
      <Text size="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
        “{words}”
      </Text>
    </Alert>
  );
}

/** Whoever stands by the return or keeps support for it halts it at once (docs/concepts/lifecycle.md). */
export function Hold({ caseRef, isHalted, isOnTheWay = false, id = 'stop', children }: Props) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const stop = api.useMutation('post', '/api/returns/{caseRef}/stop');
  const { reset } = stop;
  useEffect(() => {
    if (isHalted === false) reset();
  }, [isHalted, reset]);
  const isKnown = isHalted !== undefined;
  const lost = stop.data?.wordsLost === true ? stop.variables?.body.reasons : undefined;
  return (
    <section aria-labelledby={id}>
      <Title order={2} id={id} mb="xs">
        {t('stop.title')}
      </Title>
      {children}
      {stop.isSuccess ? (
        <Alert color={isOnTheWay ? 'yellow' : 'green'} role="status" mb="xs">
          {t(isOnTheWay ? 'stop.alerted' : isKnown ? 'stop.done' : 'stop.sent')}
        </Alert>
      ) : (
        <Text mb="xs">{t(isOnTheWay ? 'stop.on-the-way' : isHalted === true ? 'stop.again' : 'stop.explained')}</Text>
      )}
      {lost !== undefined && <WordsLost words={lost} />}
      {isOpen && (
        <TextForm
          name={`stop ${caseRef}`}
          label={t('stop.why')}
          action={t('stop.do')}
          minLength={3}
          send={(reasons) =>
            stop.mutateAsync({ params: { path: { caseRef } }, body: { reasons, cause: 'stop' } }).then(() => setOpen(false))
          }
        />
      )}
      {!isOpen && (!stop.isSuccess || !isKnown || lost !== undefined) && (
        <Button variant="outline" color="red" onClick={() => setOpen(true)}>
          {t('stop.do')}
        </Button>
      )}
    </section>
  );
}
