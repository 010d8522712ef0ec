import { List, Text, Title } from '@mantine/core';
import { phoneText } from '@safeguard/vocabulary/phone-text';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { isHousing } from '@safeguard/vocabulary/services';
import type { components } from '../../shared/api/schema.js';
import { withFailedCheck } from '../../shared/reasons/failed-check.js';
import { TextList } from '../../shared/ui/text-list.js';
import type { Journey } from '../journey/legs.js';
import { nameOfPartner } from '../journey/travel.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { isVoluntary } from '../case/voluntary.js';
import { Grounds } from './grounds.js';
import type { LetterLocale } from './letter-locale.js';
import { withoutPrivateDetails, withoutWhereabouts } from './letter-privacy.js';
import { JOURNEY_WORDING, letterWording } from './letter-wording.js';
import { Phone } from '../../shared/ui/phone.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { UserText } from '../../shared/ui/user-text.js';

export interface LetterContent {
  readonly planned: PlannedReturn;
  readonly letter: components['schemas']['DecisionLetterView'] & { readonly hasUnlistedServices?: boolean };
  /** Null if no usable journey is planned. */
  readonly journey: Journey | null;
  /** Legs whose contact has confirmed nothing and was not accepted. The letter names the confirming partner instead. */
  readonly unacceptedLegs: readonly number[];
  /** The authority's display name. */
  readonly authority: string;
  /**
   * The reasons translated into the person's language, supplied by the user who hands over the letter. Empty if there is no translation.
   */
  readonly translated: string;
  /** The authority still has to examine protection after the refusal. */
  readonly isReferred: boolean;
  /** Adds what could endanger the person if the letter is found, such as the signatories' reasons and the reported risks. */
  readonly showsPrivateDetails: boolean;
  /** The person's name, or empty if none is recorded. */
  readonly name: string;
  /** The names of the children and other accompanying persons whom the decision covers. */
  readonly companions: readonly string[];
  /** The journey letter crosses the border with the person, so it does not say why or how they are supported (SG-41). */
  readonly about: 'decision' | 'journey';
}

interface ReasonsSectionProps {
  readonly words: LetterLocale;
  readonly letter: LetterContent['letter'];
  /** If empty, the decision-makers' reasons are printed as written. */
  readonly translated: string;
}

function ReasonsSection({ words: { t, cause }, letter, translated }: ReasonsSectionProps) {
  const reasons = translated === '' ? letter.reasons : [translated];
  return (
    <>
      <Title order={3}>{t('why')}</Title>
      {letter.suspendedBecause.length > 0 && <TextList items={withFailedCheck(letter.suspendedBecause).map((code) => cause(code))} />}
      {letter.outcome !== 'suspended' && reasons.length > 0 && (
        <>
          {reasons.map((text) => (
            <Text key={text} component="blockquote" m={0} style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }} dir="auto">
              “{phoneText(text)}”
            </Text>
          ))}
          {translated === '' && <Text size="sm">{t('their-words')}</Text>}
        </>
      )}
    </>
  );
}

interface TravelProps {
  readonly words: LetterLocale;
  readonly content: LetterContent;
}

/** Lists each leg with the contact who meets the person at its end, because the traveller has no other way to recognise the contacts. */
function Legs({ words: { t, time, way }, content: { journey, unacceptedLegs, letter } }: TravelProps) {
  const organisationName = useOrganisationName();
  const { reception } = letter;
  const met = ({ name, organisation, phone }: Journey['legs'][number]['contact'], index: number): [string, string | null] => {
    if (reception !== null && unacceptedLegs.includes(index))
      return [t('arrival-by-partner', { organisation: nameOfPartner(reception) }), reception.phone];
    if (name === null) return [t('arrival-later'), null];
    return [t(name === organisation ? 'arrival-by-partner' : 'arrival-by', { name, organisation: organisationName(organisation) }), phone];
  };
  return (
    <List>
      {journey?.legs.map(({ from, to, carrier, departsLocal, arrivesLocal, contact }, index) => {
        const [who, phone] = met(contact, index);
        return (
          <List.Item key={from + departsLocal}>
            {t('leg', { way: way(from, to), carrier, departs: time(departsLocal), arrives: time(arrivesLocal) })}
            <br />
            {who} {phone !== null && <Phone number={phone} />}
          </List.Item>
        );
      })}
    </List>
  );
}

function Reception({ words: { t }, content: { letter } }: TravelProps) {
  const { reception } = letter;
  if (reception === null) return null;
  return (
    <Text>
      {t('reception', { organisation: nameOfPartner(reception) })}{' '}
      {reception.phone !== null && (
        <>
          {t('reception.call')} <Phone number={reception.phone} />
        </>
      )}
    </Text>
  );
}

function Arrival({ words, content }: TravelProps) {
  const { t, term } = words;
  const { letter, journey } = content;
  // Housing is then reserved only in case the person cannot live at their own address.
  const hasHome = content.planned.facts['safeHousing'] === 'yes';
  return (
    <>
      {journey !== null && (
        <>
          <Title order={3}>{t('journey')}</Title>
          <Legs words={words} content={content} />
        </>
      )}
      <Title order={3}>{t('arrival')}</Title>
      {journey === null && <Text>{t('arrival-later')}</Text>}
      <Reception words={words} content={content} />
      {letter.receivedBy !== null && <Text>{t('received-by', { organisation: nameOfPartner(letter.receivedBy) })}</Text>}
      {letter.services.length > 0 && (
        <>
          <Text>{t('services')}</Text>
          <TextList
            items={letter.services.map((code) => (isHousing(code) && hasHome ? t('if-needed', { service: term(code) }) : term(code)))}
          />
          {letter.hasUnlistedServices === true && <Text>{t('more-services')}</Text>}
        </>
      )}
    </>
  );
}

/** States the objection deadline as a date, because the reader does not know the authority's working days. */
function ObjectionDeadline({
  words: { t, day },
  letter: { objectionWorkingDays: count, isOwnRequest },
  time: { lastDay, ifToldOn },
  about,
}: {
  readonly words: LetterLocale;
  readonly letter: LetterContent['letter'];
  readonly time: components['schemas']['TimeToObjectView'];
  readonly about: LetterContent['about'];
}) {
  const until = day(lastDay);
  return (
    <>
      <Text>{ifToldOn === null ? t('object.until', { until }) : t('object.if-told', { count, today: day(ifToldOn), until })}</Text>
      {!isOwnRequest && <Text>{t(about === 'journey' ? 'object.journey' : 'object.approved')}</Text>}
    </>
  );
}

/** Quotes the authority's own notice, because the letter may be the only page that the person keeps. */
function Appeal({ words: { t }, letter: { remedies } }: Omit<ReasonsSectionProps, 'translated'>) {
  if (remedies === null) return null;
  const parts = [
    [t('appeal.separate'), remedies.appeal],
    [t('appeal.suspension'), remedies.suspension],
    [t('appeal.urgent'), remedies.urgentRelief],
    [t('appeal.body'), remedies.body],
  ] as const;
  return (
    <>
      <Title order={3}>{t('appeal')}</Title>
      <Text>{t('appeal.explained')}</Text>
      {parts.map(
        ([label, text]) =>
          text !== null && (
            <div key={label}>
              <Text fw={600}>{label}</Text>
              <UserText text={text} />
            </div>
          ),
      )}
    </>
  );
}

/**
 * The letter in one language and plain words: the decision, its reasons and grounds, how and when to object, and who meets the person on
 * arrival.
 */
export function Letter({ words, content: whole }: { readonly words: LetterLocale; readonly content: LetterContent }) {
  const { t, day, country, language, direction } = words;
  const content = whole.showsPrivateDetails ? whole : { ...whole, letter: withoutPrivateDetails(whole.letter), translated: '' };
  const { planned, letter, name, companions, about, authority, translated, showsPrivateDetails } = content;
  const { outcome } = letter;
  const isRefused = outcome === 'refused';
  // A record of checks and support has no ruling to give reasons for or to appeal against.
  const isRecord = letter.isOwnRequest && outcome === 'approved';
  const place = planned.facts['destinationCountry'];
  // After a revision, the approved destination and travellers may differ from the current ones.
  const isAsDecided = about === 'journey' || !letter.suspendedBecause.includes('revised');
  const to = isAsDecided && typeof place === 'string' && place !== 'unknown' ? country(place) : t('destination');
  const { title, what } = about === 'journey' ? JOURNEY_WORDING : letterWording(planned, letter);
  // The journey letter gives no monitor's contact, so it points to the confirming partner's number.
  const partner = about === 'journey' && letter.reception?.phone != null ? letter.reception : null;
  return (
    <article lang={language} dir={direction} className="paper handout">
      <Text size="sm">{t('reference', { reference: caseNumberOf(planned.caseRef), authority })}</Text>
      <Title order={2}>{t(title)}</Title>
      {name !== '' && <Text>{t('dear', { name })}</Text>}
      {what.map((key) => (
        <Text key={key}>{t(key, { to, day: day(letter.decidedAt) })}</Text>
      ))}
      {about === 'decision' && isAsDecided && companions.length > 0 && (
        <Text>{t('also-covers', { names: new Intl.ListFormat(language).format(companions) })}</Text>
      )}
      {about === 'decision' && !isRecord && <ReasonsSection words={words} letter={letter} translated={translated} />}
      {about === 'decision' && (
        <Grounds
          words={words}
          planned={planned}
          codes={letter.openSafeguards}
          isRefused={isRefused}
          showsPrivateDetails={showsPrivateDetails}
        />
      )}
      {/* Always printed, so that it does not show whether anything was left out. */}
      {about === 'decision' && !isRecord && !showsPrivateDetails && <Text>{t('reasons-in-private')}</Text>}
      {isRefused && content.isReferred && <Text fw={600}>{t('protection')}</Text>}
      {about === 'decision' && outcome === 'approved' && (
        <Arrival words={words} content={showsPrivateDetails ? content : withoutWhereabouts(content)} />
      )}
      {about === 'journey' && <Legs words={words} content={content} />}
      {about === 'journey' && <Reception words={words} content={content} />}
      <Title order={3}>{t(isRecord ? 'change-mind.title' : 'object')}</Title>
      {isRecord && <Text>{t('change-mind')}</Text>}
      {letter.timeToObject === null && !isRecord && <Text>{t('object.other')}</Text>}
      {letter.timeToObject !== null && <ObjectionDeadline words={words} letter={letter} time={letter.timeToObject} about={about} />}
      {partner !== null && (
        <Text>
          {t('object.call', { organisation: nameOfPartner(partner) })} <Phone number={partner.phone ?? ''} />
        </Text>
      )}
      {about === 'decision' && letter.monitorContact !== null && (
        <Text>
          {t('monitor')} <bdi>{phoneText(letter.monitorContact)}</bdi>
        </Text>
      )}
      {outcome === 'approved' && !isRecord && isVoluntary(planned) && <Text>{t('change-mind')}</Text>}
      {about === 'decision' && <Appeal words={words} letter={letter} />}
      <Text fw={600}>{t(isRefused ? 'danger.refused' : 'danger')}</Text>
      {partner === null ? (
        <Text fw={600}>{t(about === 'journey' ? 'on-the-way' : isRefused ? 'keep-private.refused' : 'keep-private')}</Text>
      ) : (
        <Text fw={600}>
          {t('on-the-way.call', { organisation: nameOfPartner(partner) })} <Phone number={partner.phone ?? ''} />
        </Text>
      )}
    </article>
  );
}
