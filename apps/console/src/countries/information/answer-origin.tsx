import type { CountryTopic } from '@safeguard/vocabulary/country-information';
import type { EnquiryTopic } from '@safeguard/vocabulary/enquiries';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { isolated, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { Mark } from './source-line.js';

type CitedAnswer = components['schemas']['CitedAnswerView'];
type Origin = Omit<CitedAnswer, 'question' | 'outcome' | 'partnerName' | 'status'> & Partial<Pick<CitedAnswer, 'partnerName' | 'status'>>;

/** The brief's topic for each topic of an enquiry. An answer on the place or another matter may bear on any. */
export const BRIEF_TOPICS: Readonly<Partial<Record<EnquiryTopic, CountryTopic>>> = {
  traffickers: 'traffickers',
  protection: 'protection',
  shelter: 'shelters',
  family: 'family',
};

/** Says how the partner knows, and how sure it is. */
export function useAnswerBasis(): (answer: Origin) => string[] {
  const { t } = useTranslation('terms');
  return ({ source, certainty }) => [
    ...(source === null ? [] : [`${t('answerSource')}: ${t(`answerSource.${source}`)}`]),
    ...(certainty === null ? [] : [`${t('answerCertainty')}: ${t(`answerCertainty.${certainty}`)}`]),
  ];
}

/** Names a local answer's partner, place, date, source and certainty, and marks it if it is no longer valid. */
export function AnswerOrigin({ answer }: { readonly answer: Origin }) {
  const { t } = useTranslation('terms');
  const format = useFormat();
  const regionName = useRegionName();
  const basisOf = useAnswerBasis();
  const { partnerName = null, country, region, answeredOn, status = 'current' } = answer;
  const place = region === null ? format.country(country) : regionName(region);
  return (
    <SideNote size="xs">
      {[t('localAnswer'), ...(partnerName === null ? [] : [isolated(partnerName)]), place, format.day(answeredOn), ...basisOf(answer)].join(
        ' · ',
      )}{' '}
      {status !== 'current' && <Mark color="red">{t(`localAnswer.${status}`)}</Mark>}
    </SideNote>
  );
}
