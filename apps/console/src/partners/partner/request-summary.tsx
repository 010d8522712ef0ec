import { languageNamesIn } from '@safeguard/vocabulary/spoken-languages';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { requestedTerm } from '@safeguard/vocabulary/services';
import type { ServiceCode } from '@safeguard/vocabulary/services';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Card } from '../../shared/ui/card.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Phone } from '../../shared/ui/phone.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TextList } from '../../shared/ui/text-list.js';
import { InlineUserText } from '../../shared/ui/user-text.js';
import { useFundingTerms } from './funding.js';
import { RequestStatus } from './request-status.js';
import { confirmedServicesOf, isReturnRequest } from './support-request.js';
import type { SupportRequest } from './support-request.js';

interface Props {
  readonly request: SupportRequest;
}

/** Renders nothing if there is no value. */
function Line({ name, isWide = false, children }: { readonly name: string; readonly isWide?: boolean; readonly children: ReactNode }) {
  if (children === null) return null;
  return (
    <div data-wide={isWide || undefined}>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

export function Services({ request: { host }, codes }: Props & { readonly codes: readonly ServiceCode[] }) {
  const { t } = useTranslation(['terms', 'partner']);
  if (host?.emergency === true) return t('partner:emergency-bed');
  return <TextList size="sm" items={codes.map((code) => t(requestedTerm(code, host === undefined)))} />;
}

function ServicesLine({ name, request, codes }: Props & { readonly name: string; readonly codes: readonly ServiceCode[] }) {
  return (
    <Line name={name} isWide>
      {codes.length === 0 ? null : <Services request={request} codes={codes} />}
    </Line>
  );
}

const FIELDS = ['place', 'weeks', 'person', 'languages', 'accessible', 'excluded', 'funding'] as const;

/** Formats the fields that an amendment can change. A field without a value is null. */
function useFields(): (request: SupportRequest) => Record<(typeof FIELDS)[number], string | null> {
  const { t, i18n } = useTranslation(['partner', 'terms', 'answer']);
  const format = useFormat();
  const termsOf = useFundingTerms();
  const regionName = useRegionName();
  const languageName = languageNamesIn(i18n.language);
  const genderName = (gender: string): string =>
    gender === 'unknown' ? t('answer:gender.unknown') : t(`gender.${gender}` as 'gender.feminine');
  const listed = (names: readonly string[]): string | null => (names.length === 0 ? null : names.join(comma()));
  return ({ country, region, plannedWeeks, ageBand, gender, languages, accessibility, excludedPlaces, funding }) => ({
    place: country === null ? null : listed([format.country(country), ...(region === null ? [] : [regionName(region)])]),
    weeks: plannedWeeks === null ? null : format.days(plannedWeeks.from, plannedWeeks.to),
    person: listed([format.first(t(`terms:age.${ageBand}`)), ...(gender === undefined ? [] : [genderName(gender)])]),
    languages: listed(languages.map(languageName)),
    accessible: accessibility.length === 0 ? null : t('terms:answer.yes'),
    excluded: listed(excludedPlaces.map(regionName)),
    funding: funding === null ? t('request.fundingOpen') : termsOf(funding),
  });
}

/** Says who is expected, where and when. It shows what the partner may know at this stage, which is only what the API returns. */
export function RequestSummary({ request, children }: Props & { readonly children: ReactNode }) {
  const { t } = useTranslation(['partner', 'terms']);
  const format = useFormat();
  const fields = useFields()(request);
  const { host, plannedDates, dependants = 0, accompanyingChildren = 0, treatmentNeeds = [], shelterNeeds = [], confirmation } = request;
  const { caseworker = null, alternate = null, conditions = [] } = confirmation ?? {};
  const notes = [
    ...(isReturnRequest(request) ? [t('case', { reference: caseNumberOf(request.caseRef) })] : []),
    ...(host === undefined && request.state !== 'confirmed' && plannedDates == null ? [t('request.whole-weeks')] : []),
    ...(caseworker === null ? [] : [`${t('details.caseworker')}: ${caseworker}`]),
    ...(alternate === null ? [] : [`${t('details.alternate')}: ${alternate}`]),
    ...conditions.map((condition) => `${t('details.conditions')} ${t(`terms:condition.${condition}`)}`),
  ];
  return (
    <Card title={fields.person} aside={<RequestStatus request={request} />}>
      <dl className="request-facts">
        {request.hasLeft !== true && (
          <Line name={t(host === undefined ? 'request.weeks' : 'request.days')}>
            {plannedDates == null ? fields.weeks : format.days(plannedDates.earliest, plannedDates.latest)}
          </Line>
        )}
        <Line name={t('request.place')}>{fields.place}</Line>
        <Line name={t('request.languages')}>{fields.languages}</Line>
        {dependants > 0 && <Line name={t('request.dependants')}>{format.number(dependants)}</Line>}
        {accompanyingChildren > 0 && <Line name={t('request.children')}>{format.number(accompanyingChildren)}</Line>}
        <Line name={t('request.accessible')}>{fields.accessible}</Line>
        <Line name={t('request.excluded')}>{fields.excluded}</Line>
        <ServicesLine name={t('request.treatment')} request={request} codes={treatmentNeeds} />
        <Line name={t('request.shelter')} isWide>
          {shelterNeeds.length === 0 ? null : shelterNeeds.map((need) => t(`request.shelter.${need}`)).join(' · ')}
        </Line>
      </dl>
      {notes.length > 0 && (
        <div>
          {notes.map((note) => (
            <SideNote key={note} size="xs">
              <InlineUserText text={note} />
            </SideNote>
          ))}
        </div>
      )}
      {children}
    </Card>
  );
}

/** Lists the services that the partner has not confirmed, who asks for them, and who pays. */
export function RequestTerms({ request }: Props) {
  const { t } = useTranslation('partner');
  const { funding } = useFields()(request);
  const confirmed = confirmedServicesOf(request);
  const codesThatAre = (unassessed: boolean) =>
    request.services.flatMap((each) => ((each.unassessed === true) === unassessed && !confirmed.includes(each.code) ? [each.code] : []));
  return (
    <dl className="request-facts">
      <ServicesLine name={t('request.services')} request={request} codes={codesThatAre(false)} />
      <ServicesLine name={t('request.unassessed')} request={request} codes={codesThatAre(true)} />
      <Line name={t('request.funding')} isWide>
        {request.host === undefined && !(request.paused && request.funding === null) ? funding : null}
      </Line>
      <Line name={t('request.authority')}>{request.authorityName ?? null}</Line>
      <Line name={t('request.phone')}>{request.contactPhone == null ? null : <Phone number={request.contactPhone} />}</Line>
    </dl>
  );
}

/** Shows how the request differs from what the partner was last sent or confirmed. */
export function RequestChanges({ request }: Props) {
  const { t } = useTranslation(['answer', 'partner']);
  const fieldsOf = useFields();
  const { changes } = request;
  if (changes == null) return null;
  const now = fieldsOf(request);
  const was = fieldsOf({ ...request, ...changes.previous });
  const none = t('changes.none');
  return (
    <Card title={t('changes.title')} tone="info">
      <dl className="request-facts">
        {FIELDS.filter((field) => now[field] !== was[field]).map((field) => (
          <Line key={field} name={t(`partner:request.${field}`)} isWide>
            {t('changes.was', { now: now[field] ?? none, was: was[field] ?? none })}
          </Line>
        ))}
        <ServicesLine name={t('changes.added')} request={request} codes={changes.addedServices} />
        <ServicesLine name={t('changes.removed')} request={request} codes={changes.removedServices} />
      </dl>
    </Card>
  );
}
