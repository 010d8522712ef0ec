import { Anchor, Button, Checkbox, Group, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearch } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { CaseChanges, useFieldName } from './case-changes.js';
import type { Change } from './case-changes.js';

type Waiting = components['schemas']['WaitingCaseView'];

const IDENTIFYING: readonly string[] = ['name', 'birthDate', 'passportNumber', 'identityNumber'];

/** Builds a checkbox key from the values shown, so that the tick is cleared when the case or the register changes. */
const keyOf = ({ version, revision }: Waiting, { field }: Change): string => `${version} ${String(revision)} ${field}`;

function Decision({ cases }: { readonly cases: readonly Waiting[] }) {
  const { t } = useTranslation('imports');
  const format = useFormat();
  const nameOf = useFieldName();
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const decide = api.useMutation('post', '/api/returns/imports/changes/decisions');
  const chosen = cases.flatMap((each) => {
    const fields = each.changes.filter((change) => ticked.includes(keyOf(each, change))).map(({ field }) => field);
    return fields.length === 0 ? [] : [{ caseRef: each.caseRef, revision: each.revision, version: each.version, fields }];
  });
  const count = chosen.reduce((sum, { fields }) => sum + fields.length, 0);
  const replacesPerson = cases.some(
    (each) =>
      each.anotherPerson && each.changes.some((change) => IDENTIFYING.includes(change.field) && ticked.includes(keyOf(each, change))),
  );
  const results = decide.data?.items ?? [];
  const refused = results.filter(({ problem }) => problem !== null);
  const tickAllWithoutConflict = (): void =>
    setTicked(cases.flatMap((each) => each.changes.flatMap((change) => (change.conflict ? [] : [keyOf(each, change)]))));
  const button = (decision: 'accept' | 'decline') => (
    <Button
      variant={decision === 'accept' ? 'filled' : 'default'}
      disabled={count === 0 || (decision === 'accept' && replacesPerson)}
      loading={decide.isPending}
      onClick={() => decide.mutate({ body: { decision, cases: chosen } })}
    >
      {t(`changes.${decision}`, { count })}
    </Button>
  );
  return (
    <Stack>
      <Text role="status" fw={600}>
        {decide.isSuccess && t('changes.decided', { done: results.length - refused.length, refused: refused.length })}
      </Text>
      {decide.error !== null && <ProblemNotice error={decide.error} isWrite />}
      {cases.length === 0 ? (
        <Text c="dimmed">{t('changes.none')}</Text>
      ) : (
        <Group>
          <Button variant="default" onClick={tickAllWithoutConflict}>
            {t('changes.select')}
          </Button>
          {button('accept')}
          {button('decline')}
        </Group>
      )}
      <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
        {cases.map((each) => {
          const problem = refused.find(({ caseRef }) => caseRef === each.caseRef)?.problem;
          const labelOf = (change: Change) => {
            const key = keyOf(each, change);
            const toggle = (): void => setTicked(ticked.includes(key) ? ticked.filter((other) => other !== key) : [...ticked, key]);
            return <Checkbox label={nameOf(change.field)} checked={ticked.includes(key)} onChange={toggle} />;
          };
          return (
            <CaseChanges key={each.caseRef} listed={each} labelOf={labelOf}>
              <SideNote>{t('changes.since', { since: format.time(each.since) })}</SideNote>
              {problem != null && <ProblemNotice error={problem} isWrite />}
            </CaseChanges>
          );
        })}
      </Stack>
    </Stack>
  );
}

/**
 * Lists the register's changes that await an officer's decision, for all cases or a single case. The officer decides one page at a time.
 */
export function Screen() {
  const { t } = useTranslation('imports');
  const search = new URLSearchParams(useSearch());
  const caseRef = search.get('case');
  const cursor = search.get('cursor');
  const query = { limit: 50, ...(caseRef !== null && { caseRef }), ...(cursor !== null && { cursor }) };
  const waiting = api.useQuery('get', '/api/returns/imports/changes', { params: { query } }, { gcTime: 0 });
  return (
    <Page title={t('changes')}>
      <Text maw={760}>{t('changes.explained')}</Text>
      <Loaded query={waiting}>
        {({ items, next }) => (
          <>
            <Decision cases={items} />
            <Group>
              {(caseRef !== null || cursor !== null) && (
                <Anchor component={Link} href="/imports/changes">
                  {t('changes.all')}
                </Anchor>
              )}
              {next !== null && (
                <Anchor component={Link} href={`/imports/changes?cursor=${encodeURIComponent(next)}`}>
                  {t('changes.next')}
                </Anchor>
              )}
            </Group>
          </>
        )}
      </Loaded>
    </Page>
  );
}
