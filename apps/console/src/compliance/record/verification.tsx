import { Alert, Button, List, Spoiler, Stack, Text, Textarea, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { download } from '../../shared/ui/download.js';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { LogCheck } from './check.js';
import type { LogName } from './logs.js';

const isWell = ({ signature, growth, isWhole, changed, isEndSigned }: LogCheck): boolean =>
  signature === 'holds' && growth !== 'fails' && isWhole && changed.length === 0 && isEndSigned;

function Result({ log, check }: { readonly log: LogName; readonly check: LogCheck }) {
  const { t } = useTranslation('record');
  const format = useFormat();
  const { signature, growth, olderSize, size, isWhole, changed, readFrom, goneBelow, isEndSigned, keys, note } = check;
  const well = isWell(check);
  const read = { from: format.number(Math.max(readFrom, goneBelow) + 1), size: format.number(size) };
  return (
    <Alert color={well ? 'green' : 'red'} role="status" title={t(well ? 'check.well' : 'check.not-well')}>
      <List size="sm">
        <List.Item>{t(`signature.${signature}`)}</List.Item>
        <List.Item>{t(isWhole && changed.length === 0 ? 'read.holds' : 'read.fails', read)}</List.Item>
        {changed.length > 0 && <List.Item>{t('read.changed', { entries: changed.join(', ') })}</List.Item>}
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

/** The record is verified here, in the page, by whoever looks at it: whoever keeps it need not be trusted. */
export function Verification({ log }: { readonly log: LogName }) {
  const { t } = useTranslation('record');
  const format = useFormat();
  const [kept, setKept] = useState('');
  const [key, setKey] = useState('');
  const [progress, setProgress] = useState<readonly [read: number, size: number]>();
  const [check, setCheck] = useState<LogCheck | 'empty'>();
  const [error, setError] = useState<unknown>();
  const run = async (everything: boolean): Promise<void> => {
    setProgress([0, 0]);
    setError(undefined);
    setCheck(undefined);
    try {
      const { checkLog } = await import('./check.js');
      setCheck((await checkLog(log, { kept, key, everything }, (read, size) => setProgress([read, size]))) ?? 'empty');
    } catch (problem) {
      setError(problem);
    } finally {
      setProgress(undefined);
    }
  };
  return (
    <section aria-labelledby="verify">
      <Title order={2} id="verify" mb="xs">
        {t('check')}
      </Title>
      <Stack>
        <Text>{t('check.explained')}</Text>
        <Spoiler maxHeight={0} showLabel={t('check.own')} hideLabel={t('check.hide-own')}>
          <Stack maw={640}>
            <Textarea
              label={t('check.kept')}
              description={t('check.kept-explained')}
              autosize
              minRows={3}
              value={kept}
              onChange={({ currentTarget }) => setKept(currentTarget.value)}
            />
            <TextInput
              label={t('check.key')}
              description={t('check.key-explained')}
              value={key}
              onChange={({ currentTarget }) => setKey(currentTarget.value)}
            />
          </Stack>
        </Spoiler>
        <Button w="fit-content" loading={progress !== undefined} onClick={() => void run(false)}>
          {t('check.run')}
        </Button>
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
    </section>
  );
}
