import { Button, List, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { HeldValues } from '../analyst/held-values.js';
import { ChecksForm } from './checks-form.js';
import type { Check } from './destination.js';

interface Props {
  readonly country: string;
  readonly due: readonly Check[];
  readonly figures: readonly components['schemas']['IndicatorView'][];
}

/** The indicator that records each check. */
const INDICATOR_OF: Readonly<Record<Check, string>> = {
  conflict: 'conflicts-looked-up',
  disasters: 'disasters-looked-up',
  unhcrPosition: 'advisories-looked-up',
  suspensionOrders: 'suspensions-looked-up',
  treaties: 'missing-treaties',
};

function LastChecks({ figures }: Pick<Props, 'figures'>) {
  const { t } = useTranslation(['readiness', 'world']);
  const format = useFormat();
  const made = Object.entries(INDICATOR_OF).flatMap(([check, code]) =>
    figures.filter(({ indicator, region }) => indicator === code && region === null).map((one) => ({ ...one, check: check as Check })),
  );
  if (made.length === 0) return null;
  return (
    <List size="sm" style={{ overflowWrap: 'anywhere' }}>
      {made.map(({ check, referenceEnd, fresh, staleOn, source, origin }) => (
        <List.Item key={check}>
          <strong>{t(`check.${check}`)}</strong> · {t('last-check', { when: format.day(referenceEnd) })} ·{' '}
          {t(fresh ? 'expires-on' : 'expired-on', { when: format.day(staleOn) })} ·{' '}
          <bdi>{origin === 'invented' ? t('world:origin.invented') : source}</bdi>
        </List.Item>
      ))}
    </List>
  );
}

/** Records a country's checks from its own page. `due` lists those that reviews wait for. */
export function CountryChecks({ country, due, figures }: Props) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const [recorded, setRecorded] = useState<{ readonly waitingImportId: string | null }>();
  const readiness = api.useQuery('get', '/api/readiness', {}, { enabled: isOpen });
  if (isOpen)
    return (
      <Loaded query={readiness}>
        {({ destinations }) => (
          <ChecksForm
            destinations={destinations.filter((one) => one.country === country)}
            titleOrder={3}
            onCancel={() => setOpen(false)}
            onDone={(_, waitingImportId) => {
              setRecorded({ waitingImportId });
              setOpen(false);
            }}
          />
        )}
      </Loaded>
    );
  return (
    <>
      {recorded !== undefined && <Confirmation>{t('recorded', { countries: format.country(country) })}</Confirmation>}
      {recorded?.waitingImportId != null && <HeldValues importId={recorded.waitingImportId} />}
      <Text>{due.length === 0 ? t('none-awaited') : `${t('need.checks')}: ${due.map((check) => t(`check.${check}`)).join(comma())}`}</Text>
      <LastChecks figures={figures} />
      <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
        {t('record')}
      </Button>
    </>
  );
}
