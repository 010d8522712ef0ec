import { Alert, Button, Group, List, Paper, Stack, Text, Title } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { download } from '../../shared/ui/download.js';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { LogCheck } from './check.js';
import type { LogName } from './logs.js';
import type { VerificationInput } from './verification-input.js';

const OwnEvidence = lazy(() => import('./verification-input.js'));

const isIntact = ({ signature, growth, isWhole, changed, isEndSigned }: LogCheck): boolean =>
  signature === 'holds' && growth !== 'fails' && isWhole && changed.length === 0 && isEndSigned;

function Result({ log, check }: { readonly log: LogName; readonly check: LogCheck }) {
  const { t } = useTranslation('record');
  const format = useFormat();
  const { signature, growth, olderSize, size, isWhole, changed, readFrom, goneBelow, withheld, isEndSigned, keys, note } = check;
  const intact = isIntact(check);
  const read = { from: format.number(Math.max(readFrom, goneBelow) + 1), size: format.number(size) };
  return (
    <Alert color={intact ? 'green' : 'red'} role="status" title={t(intact ? 'check.well' : 'check.not-well')}>
      <List size="sm">
        <List.Item>{t(`signature.${signature}`)}</List.Item>
        <List.Item>{t(isWhole && changed.length === 0 ? 'read.holds' : 'read.fails', read)}</List.Item>
        {changed.length > 0 && <List.Item>{t('read.changed', { entries: changed.join(', ') })}</List.Item>}
        {withheld > 0 && <List.Item>{t('read.withheld', { number: format.number(withheld) })}</List.Item>}
        {readFrom > 0 && <List.Item>{t('read.by-hash', { before: format.number(readFrom) })}</List.Item>}
        {goneBelow > 0 && <List.Item>{t(isEndSigned ? 'read.ended' : 'read.gone', { before: format.number(goneBelow) })}</List.Item>}
        {growth !== undefined && (
          <List.Item>
            {t(`growth.${growth === 'fails' ? 'fails' : 'holds'}`, { older: format.number(olderSize), size: format.number(size) })}
          </List.Item>
        )}
      </List>
      <Text size="sm" mt="xs">
        {t('check.keys')}
      </Text>
      {keys.map((key) => (
        <Text key={key} size="xs" ff="monospace" style={{ overflowWrap: 'anywhere' }}>
          {key}
        </Text>
      ))}
      <Button mt="xs" size="xs" variant="default" onClick={() => download(`${log}.checkpoint`, 'text/plain', note)}>
        {t('check.keep')}
      </Button>
    </Alert>
  );
}

/** Verifies the audit log in the user's browser, so that its operator need not be trusted. */
export function Verification({ log }: { readonly log: LogName }) {
  const { t } = useTranslation('record');
  const format = useFormat();
  const [given, setGiven] = useState<VerificationInput>({ kept: '', key: '' });
  const [isGiving, setGiving] = useState(false);
  const [progress, setProgress] = useState<readonly [read: number, size: number]>();
  const [check, setCheck] = useState<LogCheck | 'empty'>();
  const [error, setError] = useState<unknown>();
  const run = async (everything: boolean): Promise<void> => {
    setProgress([0, 0]);
    setError(undefined);
    setCheck(undefined);
    try {
      const { checkLog } = await import('./check.js');
      setCheck((await checkLog(log, { ...given, everything }, (read, size) => setProgress([read, size]))) ?? 'empty');
    } catch (problem) {
      setError(problem);
    } finally {
      setProgress(undefined);
    }
  };
  return (
    <Paper component="section" aria-labelledby="verify" withBorder p="sm" bg="var(--shade)">
      <Stack gap="xs">
        <div>
          <Title order={2} size="h3" id="verify">
            {t('check')}
          </Title>
          <Text size="sm">{t('check.explained')}</Text>
        </div>
        <Suspense>{isGiving && <OwnEvidence given={given} change={setGiven} />}</Suspense>
        <Group gap="xs">
          <Button loading={progress !== undefined} onClick={() => void run(false)}>
            {t('check.run')}
          </Button>
          <Button variant="default" aria-expanded={isGiving} onClick={() => setGiving(!isGiving)}>
            {t(isGiving ? 'check.hide-own' : 'check.own')}
          </Button>
        </Group>
        {progress !== undefined && progress[1] > 0 && (
          <Text size="sm">{t('read.progress', { read: format.number(progress[0]), size: format.number(progress[1]) })}</Text>
        )}
        {error !== undefined && <ProblemNotice error={error} />}
        {check === 'empty' && <Text role="status">{t('check.empty')}</Text>}
        {typeof check === 'object' && <Result log={log} check={check} />}
        {typeof check === 'object' && check.readFrom > 0 && (
          <Button w="fit-content" variant="default" disabled={progress !== undefined} onClick={() => void run(true)}>
            {t('read.everything')}
          </Button>
        )}
      </Stack>
    </Paper>
  );
}
