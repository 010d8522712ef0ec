import { Fieldset, Button, Group, List, Paper, Stack, Text, Textarea, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { api, client } from '../../shared/api/client.js';
import { useHelpInDoubt, withDoubt } from '../case/unconfirmed-support.js';
import { Unread, useHistoryAsNewAs } from '../case/read-marks.js';
import { Latest, useLatest } from '../history/latest.js';
import { withFailedCheck } from '../../shared/reasons/failed-check.js';
import { useCauses, useReasons } from '../../shared/reasons/reasons.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { aboutThese, EachOutcome, orThrow, useBulkAction } from './bulk-action.js';
import type { Chosen } from './bulk-action.js';

/** Why a decision still holds, and against which suspension that was written: it says nothing of another one. */
interface Said {
  readonly reasons: string;
  readonly suspension: string;
  /** Of the case when the first word was written. */
  readonly readMarks: string[];
}

/** By case; one that was opened has words, if only empty ones. */
const NOTHING: Readonly<Record<string, Said>> = {};

interface OneProps {
  readonly each: Chosen;
  readonly said: Said | undefined;
  readonly say: (said: Said) => void;
}

/** Each is opened by itself: why its approval fell, what stands in the way now, and why the decision still holds. */
function One({ each: { caseRef }, said, say }: OneProps) {
  const { t } = useTranslation('bulk');
  const reasonOf = useReasons();
  const causeOf = useCauses();
  const params = { path: { caseRef } };
  const isOpen = said !== undefined;
  const planned = api.useQuery('get', '/api/returns/{caseRef}', { params }, { enabled: isOpen });
  const outlook = api.useQuery('get', '/api/returns/{caseRef}/decision', { params }, { enabled: isOpen });
  const { inDoubt } = useHelpInDoubt({ caseRef, support: isOpen ? (planned.data?.support ?? null) : null });
  const history = useLatest(caseRef, isOpen);
  useHistoryAsNewAs(caseRef, planned.data?.marks);
  const causes = withFailedCheck(planned.data?.approval?.suspendedBecause ?? []);
  const suspension = [planned.data?.since, ...causes].join(' ');
  const marks = planned.data?.marks ?? [];
  const { reasons, readMarks } = said?.suspension === suspension ? said : { reasons: '', readMarks: marks };
  const title = t('case', { reference: caseNumberOf(caseRef) });
  return (
    <Paper withBorder p="sm">
      <Stack gap="xs">
        <Title order={3}>{title}</Title>
        {!isOpen && (
          <Button
            variant="default"
            size="xs"
            w="fit-content"
            onClick={() => say({ reasons: '', suspension: '', readMarks: [] })}
            aria-label={`${t('open')} ${title}`}
          >
            {t('open')}
          </Button>
        )}
        {isOpen && (
          <Loaded query={planned}>
            {({ approval }) => (
              <>
                <Text size="sm">{t('suspended-because')}</Text>
                <List size="sm">
                  {causes.map((code) => (
                    <List.Item key={code}>{causeOf(code)}</List.Item>
                  ))}
                </List>
                <Text size="sm">{t('since-approval')}</Text>
                <Suspense>
                  <Latest
                    caseRef={caseRef}
                    isMeant={({ recordedAt }) => approval === null || Date.parse(recordedAt) >= Date.parse(approval.grantedAt)}
                  />
                </Suspense>
              </>
            )}
          </Loaded>
        )}
        {isOpen && planned.data !== undefined && history.data !== undefined && (
          <Loaded query={outlook}>
            {(found) => {
              const { obstacles, step } = withDoubt(found, inDoubt);
              return obstacles.length > 0 || step !== 'reconfirmation' ? (
                <>
                  <Text size="sm">{t('cannot-reconfirm')}</Text>
                  <List size="sm">
                    {obstacles.map(({ code, guard }) => (
                      <List.Item key={guard + code}>{reasonOf(code, guard)}</List.Item>
                    ))}
                    {obstacles.length === 0 && causes.length > 0 && <List.Item>{t('decide-anew')}</List.Item>}
                  </List>
                </>
              ) : (
                <Textarea
                  name={caseRef}
                  label={t('still-holds')}
                  minLength={20}
                  maxLength={4_000}
                  autosize
                  required
                  value={reasons}
                  onChange={({ currentTarget }) => say({ reasons: currentTarget.value, suspension, readMarks })}
                />
              );
            }}
          </Loaded>
        )}
        {isOpen && planned.data !== undefined && (
          <Suspense>
            <Unread planned={planned.data} readMarks={readMarks} readOn={() => say({ ...said, readMarks: marks })} />
          </Suspense>
        )}
      </Stack>
    </Paper>
  );
}

/** Several approvals that one cause suspended, in one sitting: each is read and answered for itself. */
export function ReconfirmForm({ cases, onDone }: { readonly cases: readonly Chosen[]; readonly onDone: () => void }) {
  const { t } = useTranslation(['bulk', 'case']);
  const [said, keep, forget] = useKept(`reconfirm ${aboutThese(cases)}`, NOTHING);
  const { run, outcomes, unread, isRunning } = useBulkAction(cases);
  const end = (): void => {
    forget();
    onDone();
  };
  const left = cases.filter(({ caseRef }) => outcomes.get(caseRef) !== true);
  /** Sends what the form shows, and nothing else that was ever typed. */
  const send = async (form: HTMLFormElement): Promise<void> => {
    const shown = Object.fromEntries(new FormData(form)) as Readonly<Record<string, string>>;
    const answered = left.filter(({ caseRef }) => (shown[caseRef] ?? '') !== '');
    let unsent = said;
    const isDone = await run(async ({ caseRef, revision }) => {
      const params = { path: { caseRef }, header: { 'If-Match': `"${revision}"` } };
      const body = { reasons: shown[caseRef] ?? '', readMarks: said[caseRef]?.readMarks ?? [] };
      await orThrow(client.POST('/api/returns/{caseRef}/reconfirmation', { params, body }));
      unsent = Object.fromEntries(Object.entries(unsent).filter(([about]) => about !== caseRef));
      keep(unsent);
    }, answered);
    if (isDone && answered.length === left.length) end();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void send(event.currentTarget);
      }}
    >
      <Stack>
        <Text>{t('reconfirm-explained')}</Text>
        <Text>{t('case:decision.reconfirm-means')}</Text>
        <ProveIdentity />
        {/* What is sent is taken off what was typed: nothing is typed meanwhile. */}
        <Fieldset variant="unstyled" disabled={isRunning}>
          <Stack>
            {left.map((each) => (
              <One key={each.caseRef} each={each} said={said[each.caseRef]} say={(one) => keep({ ...said, [each.caseRef]: one })} />
            ))}
          </Stack>
        </Fieldset>
        <EachOutcome outcomes={outcomes} unread={unread} />
        <Group>
          {Object.values(said).some(({ reasons }) => reasons !== '') && (
            <Button type="submit" loading={isRunning}>
              {t('reconfirm')}
            </Button>
          )}
          <Button variant="default" onClick={end}>
            {t('close')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
