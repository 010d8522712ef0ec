import { Fieldset, Button, Group, List, Paper, Stack, Text, Textarea, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { api, client } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { TextList } from '../../shared/ui/text-list.js';
import { useSupportInDoubt, withSupportInDoubt } from '../case/unconfirmed-support.js';
import { UnreadNotice, useRefreshHistory } from '../case/read-tokens.js';
import { RecentHistory, useRecentHistory } from '../history/recent-history.js';
import { readersOf } from '../../shared/form/readers.js';
import { withFailedCheck } from '../../shared/reasons/failed-check.js';
import { useCauses, useReasons } from '../../shared/reasons/reasons.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { selectionKey, OutcomeList, orThrow, useBulkAction } from './bulk-action.js';
import type { SelectedCase } from './bulk-action.js';

/** The reasons why a decision still holds. They apply only to the suspension for which they were written. */
interface ReconfirmationDraft {
  readonly reasons: string;
  readonly suspension: string;
  /** The case's change tokens at the time the user started typing. */
  readonly readMarks: string[];
}

/** Drafts by case. An opened case always has a draft, even if it is empty. */
const NO_DRAFTS: Readonly<Record<string, ReconfirmationDraft>> = {};

interface CaseReconfirmationProps {
  readonly each: SelectedCase;
  readonly said: ReconfirmationDraft | undefined;
  readonly say: (changes: ReconfirmationDraft) => void;
}

/** Shows one case: why its approval was suspended, what blocks it now, and a field for why the decision still holds. */
function CaseReconfirmation({ each: { caseRef }, said: changes, say }: CaseReconfirmationProps) {
  const { t } = useTranslation('bulk');
  const reasonOf = useReasons();
  const causeOf = useCauses();
  const params = { path: { caseRef } };
  const isOpen = changes !== undefined;
  const planned = api.useQuery('get', '/api/returns/{caseRef}', { params }, { enabled: isOpen });
  const preview = api.useQuery('get', '/api/returns/{caseRef}/decision', { params }, { enabled: isOpen });
  const { inDoubt } = useSupportInDoubt({ caseRef, support: isOpen ? (planned.data?.support ?? null) : null });
  const history = useRecentHistory(caseRef, isOpen);
  useRefreshHistory(caseRef, planned.data?.marks);
  const causes = withFailedCheck(planned.data?.approval?.suspendedBecause ?? []);
  const suspension = [planned.data?.since, ...causes].join(' ');
  const marks = planned.data?.marks ?? [];
  const { reasons, readMarks } = changes?.suspension === suspension ? changes : { reasons: '', readMarks: marks };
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
                <TextList size="sm" items={causes.map((code) => causeOf(code))} />
                <Text size="sm">{t('since-approval')}</Text>
                <Suspense>
                  <RecentHistory
                    caseRef={caseRef}
                    isMeant={({ recordedAt }) => approval === null || Date.parse(recordedAt) >= Date.parse(approval.grantedAt)}
                  />
                </Suspense>
              </>
            )}
          </Loaded>
        )}
        {isOpen && planned.data !== undefined && history.data !== undefined && (
          <Loaded query={preview}>
            {(found) => {
              const { obstacles, step } = withSupportInDoubt(found, inDoubt);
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
                  description={readersOf('/api/returns/reconfirmations', 'reasons')}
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
            <UnreadNotice planned={planned.data} readMarks={readMarks} readOn={() => say({ ...changes, readMarks: marks })} />
          </Suspense>
        )}
      </Stack>
    </Paper>
  );
}

/** Reconfirms several approvals that were suspended for the same cause. The user reads and justifies each approval separately. */
export function ReconfirmForm({ cases, onDone }: { readonly cases: readonly SelectedCase[]; readonly onDone: () => void }) {
  const { t } = useTranslation(['bulk', 'case']);
  const [changes, saveDraft, clearDraft] = useDraft(`reconfirm ${selectionKey(cases)}`, NO_DRAFTS);
  const { run, outcomes, unread, isRunning } = useBulkAction(cases);
  const end = (): void => {
    clearDraft();
    onDone();
  };
  const remaining = cases.filter(({ caseRef }) => outcomes.get(caseRef) !== true);
  /** Sends only the reasons that are visible in the form, never other stored drafts. */
  const send = async (form: HTMLFormElement): Promise<void> => {
    const shown = Object.fromEntries(new FormData(form)) as Readonly<Record<string, string>>;
    const answered = remaining.filter(({ caseRef }) => (shown[caseRef] ?? '') !== '');
    let unsent = changes;
    const isDone = await run(async ({ caseRef, revision }) => {
      const params = { path: { caseRef }, version: revision };
      const body = { reasons: shown[caseRef] ?? '', readMarks: changes[caseRef]?.readMarks ?? [] };
      await orThrow(client.POST('/api/returns/{caseRef}/reconfirmation', { params, body }));
      unsent = Object.fromEntries(Object.entries(unsent).filter(([about]) => about !== caseRef));
      saveDraft(unsent);
    }, answered);
    if (isDone && answered.length === remaining.length) end();
  };
  return (
    <CheckedForm onSubmit={(event) => void send(event.currentTarget)}>
      <Stack>
        <Text>{t('reconfirm-explained')}</Text>
        <Text>{t('case:decision.reconfirm-means')}</Text>
        <ProveIdentity />
        {/* Input is disabled while sending, because each sent entry is removed from the draft. */}
        <Fieldset variant="unstyled" disabled={isRunning}>
          <Stack>
            {remaining.map((each) => (
              <CaseReconfirmation
                key={each.caseRef}
                each={each}
                said={changes[each.caseRef]}
                say={(one) => saveDraft({ ...changes, [each.caseRef]: one })}
              />
            ))}
          </Stack>
        </Fieldset>
        <OutcomeList outcomes={outcomes} unread={unread} />
        <Group>
          {Object.values(changes).some(({ reasons }) => reasons !== '') && (
            <Button type="submit" loading={isRunning}>
              {t('reconfirm')}
            </Button>
          )}
          <Button variant="default" onClick={end}>
            {t('close')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
