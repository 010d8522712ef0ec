import { Alert, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { ProblemNotice } from '../ui/problem-notice.js';
import { Choice } from './choice.js';
import { useLetters } from './letters.js';
import { useIsComplete, useTold } from './on-behalf.js';

const DANGERS = ['threatened', 'contacted-by-traffickers', 'harmed', 'unknown'] as const;

/** Danger does not wait for the next follow-up, nor for a network: one word, and everybody who can help is called as soon as it arrives. */
export function Concern({ caseRef, partnerId }: { readonly caseRef: string; readonly partnerId: string | null }) {
  const { t } = useTranslation(['partner', 'terms']);
  const told = useTold();
  const isComplete = useIsComplete();
  const letters = useLetters();
  const said = letters.left.filter(({ letter }) => letter.to === 'concern' && letter.id === caseRef);
  const refused = said.find((each) => each.refused !== undefined)?.refused;
  const say = async (safety: (typeof DANGERS)[number]): Promise<void> => {
    if (!isComplete()) return;
    await letters.send({ to: 'concern', id: caseRef, body: { safety, ...(partnerId === null ? {} : { partnerId }), ...told } });
  };
  return (
    <section aria-labelledby="concern">
      <Title order={2} size="h4" id="concern" mb="xs">
        {t('concern')}
      </Title>
      <Stack>
        <Text size="sm">{t('concern.explained')}</Text>
        <Choice
          label={t('concern.what')}
          values={DANGERS}
          nameOf={(danger) => t(`terms:safety.${danger}`)}
          isSending={letters.isSending}
          send={(safety) => void say(safety)}
        />
        {refused !== undefined && <ProblemNotice error={refused} isWrite />}
        {letters.failure !== null && <ProblemNotice error={letters.failure} isWrite />}
        {refused === undefined && said.length > 0 && (
          <Alert color="red" role="status">
            {t('concern.waiting')}
          </Alert>
        )}
        {!letters.isSending && letters.failure === null && said.length === 0 && letters.hasArrived('concern', caseRef) && (
          <Alert color="green" role="status">
            {t('concern.done')}
          </Alert>
        )}
      </Stack>
    </section>
  );
}
