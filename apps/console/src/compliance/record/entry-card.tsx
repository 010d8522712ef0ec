import { Button, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { Finding } from './check.js';
import { casesOf, countryOf, stateChangeOf } from './entry-subject.js';
import type { LogName } from './logs.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import './entry-card.css';

type Entry = components['schemas']['AuditEntryView'];

const NAMED_CASES = 3;

/** Describes an entry: who did what, in which role, on which case, why and with what result. */
function useSentences(entry: Entry): { readonly what: string; readonly context: string } {
  const { t, i18n } = useTranslation(['record', 'terms']);
  const accountName = useAccountName();
  const format = useFormat();
  const organisationName = useOrganisationName();
  const { action, actor, organisation, roles, detail } = entry;
  const term = (key: string): string | undefined => (i18n.exists(key, { ns: 'terms' }) ? t(`terms:${key as 'who.officer'}`) : undefined);
  const isSystem = actor === 'system';
  const who = isSystem ? t('terms:who.system') : isolated(accountName(actor));
  const act = i18n.exists(`act.${action}`, { ns: 'record' }) ? t(`act.${action}` as 'act.return.read') : t('entry.other', { action });
  const cases = casesOf(entry).map((caseRef) => isolated(caseNumberOf(caseRef)));
  const country = countryOf(entry);
  const change = stateChangeOf(entry);
  const { purpose: why } = detail as Readonly<Record<string, unknown>>;
  const purpose = typeof why === 'string' ? term(`purpose.${why}`) : undefined;
  const context = [
    !isSystem && [...roles.flatMap((role) => term(`who.${role}`) ?? []), organisationName(organisation)].join(comma()),
    cases.length === 1 && t('entry.case', { number: cases[0] }),
    cases.length > 1 &&
      t('entry.cases', {
        count: cases.length,
        numbers: [...cases.slice(0, NAMED_CASES), ...(cases.length > NAMED_CASES ? ['…'] : [])].join(comma()),
      }),
    country !== undefined && format.country(country),
    purpose !== undefined && format.first(purpose),
    change !== undefined &&
      t('entry.state', { before: term(`state.${change[0]}`) ?? change[0], after: term(`state.${change[1]}`) ?? change[1] }),
  ];
  return { what: t('entry.sentence', { who, act }), context: context.filter((part) => part !== false).join(' · ') };
}

/** The entry exactly as it is stored, for auditors. */
function Stored({ entry, showOnly }: { readonly entry: Entry; readonly showOnly: (subject: string) => void }) {
  const { t } = useTranslation('record');
  const { action, actor, subject, detail } = entry;
  return (
    <details>
      <summary className="dimmed">{t('entry.stored')}</summary>
      {Object.entries({ action, actor, subject })
        .concat(
          Object.entries(detail).map(([name, value]) => [`detail.${name}`, typeof value === 'string' ? value : JSON.stringify(value)]),
        )
        .map(([name, value]) => (
          <Text key={name} size="xs" ff="monospace" lang="en">
            {name}: {value}
          </Text>
        ))}
      <Button size="compact-sm" variant="default" mt={4} onClick={() => showOnly(subject)}>
        {t('entry.same-subject')}
      </Button>
    </details>
  );
}

interface EntryCardProps {
  readonly log: LogName;
  readonly entry: Entry;
  readonly verifies: boolean;
  readonly showOnly: (subject: string) => void;
}

/** One entry of the audit log. Those who may verify can also check that the signed log contains it. */
export function EntryCard({ log, entry: of, verifies, showOnly }: EntryCardProps) {
  const { t } = useTranslation('record');
  const format = useFormat();
  const { what, context } = useSentences(of);
  const [finding, setFinding] = useState<Finding>();
  const [error, setError] = useState<unknown>();
  const { entry, recordedAt, logged } = of;
  const check = async (line: string): Promise<void> => {
    setError(undefined);
    try {
      const { checkEntry } = await import('./check.js');
      setFinding(await checkEntry(log, of, line));
    } catch (problem) {
      setError(problem);
    }
  };
  return (
    <div className="audit-entry">
      <time className="dimmed" dateTime={recordedAt}>
        {format.time(recordedAt)}
      </time>
      <div>
        <p>
          <strong>{what}</strong>
        </p>
        <p>{context}</p>
        <Stored entry={of} showOnly={showOnly} />
        {error !== undefined && <ProblemNotice error={error} />}
      </div>
      {finding !== undefined && (
        <Text size="sm" role="status" c={finding === 'fails' ? 'var(--mantine-color-error)' : 'inherit'} fw={600}>
          {t(`entry.${finding}`)}
        </Text>
      )}
      {verifies && finding === undefined && logged !== null && (
        <Button size="compact-sm" variant="default" aria-label={`${t('entry.check')}: ${entry}`} onClick={() => void check(logged)}>
          {t('entry.check')}
        </Button>
      )}
    </div>
  );
}
