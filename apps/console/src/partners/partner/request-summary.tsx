import { List, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { useFundingTerms } from './funding.js';
import type { SupportRequest } from './support-request.js';

function Line({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <Text component="dt" size="sm" c="dimmed">
        {name}
      </Text>
      <Text component="dd" m={0}>
        {children}
      </Text>
    </div>
  );
}

/** What a partner may know at this moment, and no more than the API says (docs/concepts/support.md). */
export function RequestSummary({ request }: { readonly request: SupportRequest }) {
  const { t, i18n } = useTranslation(['partner', 'terms']);
  const format = useFormat();
  const termsOf = useFundingTerms();
  const regionName = useRegionName();
  const languageName = new Intl.DisplayNames(i18n.language, { type: 'language' });
  const { country, region, plannedWeeks, ageBand, gender, languages, services, accessibility, excludedPlaces, funding } = request;
  const { plannedDates, dependants, treatmentNeeds = [] } = request;
  const days = plannedDates == null ? plannedWeeks : { from: plannedDates.earliest, to: plannedDates.latest };
  return (
    <Stack component="dl" gap="sm" m={0}>
      {country !== null && (
        <Line name={t('request.place')}>
          {format.country(country)}
          {region !== null && comma() + regionName(region)}
        </Line>
      )}
      {days !== null && <Line name={t('request.weeks')}>{format.days(days.from, days.to)}</Line>}
      <Line name={t('request.person')}>
        {format.first(t(`terms:age.${ageBand}`))}
        {gender !== undefined && `${comma()}${t(`gender.${gender}` as 'gender.feminine')}`}
      </Line>
      {dependants !== undefined && <Line name={t('request.dependants')}>{format.number(dependants)}</Line>}
      {languages.length > 0 && (
        <Line name={t('request.languages')}>{languages.map((code) => languageName.of(code) ?? code).join(comma())}</Line>
      )}
      <div>
        <Text component="dt" size="sm" c="dimmed">
          {t('request.services')}
        </Text>
        <dd style={{ margin: 0 }}>
          <List>
            {services.map(({ code }) => (
              <List.Item key={code}>{t(`terms:${code}`)}</List.Item>
            ))}
          </List>
        </dd>
      </div>
      {treatmentNeeds.length > 0 && (
        <Line name={t('request.treatment')}>{treatmentNeeds.map((code) => t(`terms:${code}`)).join(' · ')}</Line>
      )}
      {accessibility.length > 0 && <Line name={t('request.accessible')}>{t('terms:answer.yes')}</Line>}
      {excludedPlaces.length > 0 && <Line name={t('request.excluded')}>{excludedPlaces.map(regionName).join(comma())}</Line>}
      <Line name={t('request.funding')}>{funding === null ? t('request.fundingOpen') : termsOf(funding)}</Line>
    </Stack>
  );
}
