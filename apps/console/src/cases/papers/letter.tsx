import { List, Text, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import type { components } from '../../shared/api/schema.js';
import { withFailedCheck } from '../../shared/reasons/failed-check.js';
import type { Journey } from '../journey/legs.js';
import { nameOfPartner } from '../journey/travel.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { Grounds } from './grounds.js';
import type { Words } from './words.js';

export interface LetterContent {
  readonly planned: PlannedReturn;
  readonly letter: components['schemas']['DecisionLetterView'];
  /** null: none is planned that she could take. */
  readonly journey: Journey | null;
  /** Legs whose contact has confirmed nothing and was not accepted. The letter names the confirming partner instead. */
  readonly unacceptedLegs: readonly number[];
  /** What people call the authority. */
  readonly authority: string;
  /** Why, in the language of the person, as whoever hands over the letter had it translated; empty: nobody has. */
  readonly translated: string;
  /** The refusal also referred the person for protection. */
  readonly isReferred: boolean;
  /** Of the person; empty where nobody recorded one. */
  readonly name: string;
  /** The one about the journey crosses the border with her: it says nothing of why she is helped, or how (SG-41). */
  readonly about: 'decision' | 'journey';
}

interface WhyProps {
  readonly words: Words;
  readonly letter: LetterContent['letter'];
  /** Empty: the words of those who decided are as they wrote them. */
  readonly translated: string;
}

function Why({ words: { t, cause }, letter, translated }: WhyProps) {
  const reasons = translated === '' ? letter.reasons : [translated];
  return (
    <>
      <Title order={3}>{t('why')}</Title>
      {letter.suspendedBecause.length > 0 && (
        <List>
          {withFailedCheck(letter.suspendedBecause).map((code) => (
            <List.Item key={code}>{cause(code)}</List.Item>
          ))}
        </List>
      )}
      {letter.outcome !== 'suspended' && (
        <>
          {reasons.map((text) => (
            <Text key={text} component="blockquote" m={0} style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }} dir="auto">
              “{text}”
            </Text>
          ))}
          {translated === '' && <Text size="sm">{t('their-words')}</Text>}
        </>
      )}
    </>
  );
}

interface TravelProps {
  readonly words: Words;
  readonly content: LetterContent;
}

/** Each leg with whoever waits at its end: on the way the person has nothing else by which to know them. */
function Legs({ words: { t, time, way }, content: { journey, unacceptedLegs, letter } }: TravelProps) {
  const { reception } = letter;
  const met = ({ name, organisation, phone }: Journey['legs'][number]['contact'], index: number): [string, string | null] => {
    if (reception !== null && unacceptedLegs.includes(index))
      return [t('arrival-by-partner', { organisation: nameOfPartner(reception) }), reception.phone];
    if (name === null) return [t('arrival-later'), null];
    return [t(name === organisation ? 'arrival-by-partner' : 'arrival-by', { name, organisation }), phone];
  };
  return (
    <List>
      {journey?.legs.map(({ from, to, carrier, departsLocal, arrivesLocal, contact }, index) => {
        const [who, phone] = met(contact, index);
        return (
          <List.Item key={from + departsLocal}>
            {t('leg', { way: way(from, to), carrier, departs: time(departsLocal), arrives: time(arrivesLocal) })}
            <br />
            {who} <bdi>{phone}</bdi>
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
          {t('reception.call')} <bdi>{reception.phone}</bdi>
        </>
      )}
    </Text>
  );
}

function Arrival({ words, content }: TravelProps) {
  const { t, term } = words;
  const { letter, journey } = content;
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
          <List>
            {letter.services.map((code) => (
              <List.Item key={code}>{term(code)}</List.Item>
            ))}
          </List>
        </>
      )}
    </>
  );
}

/** By when: as a day, since nobody who reads this knows on which days the authority works. */
function ToObject({
  words: { t, day },
  letter: { objectionWorkingDays: count },
  time: { lastDay, ifToldOn },
  about,
}: {
  readonly words: Words;
  readonly letter: LetterContent['letter'];
  readonly time: components['schemas']['TimeToObjectView'];
  readonly about: LetterContent['about'];
}) {
  const until = day(lastDay);
  return (
    <>
      <Text>{ifToldOn === null ? t('object.until', { until }) : t('object.if-told', { count, today: day(ifToldOn), until })}</Text>
      <Text>{t(about === 'journey' ? 'object.journey' : 'object.approved')}</Text>
    </>
  );
}

/** What was decided, why, what stands, how to object and by when, who waits at arrival: in plain words, in one language. */
export function Letter({ words, content }: { readonly words: Words; readonly content: LetterContent }) {
  const { t, day, country, language, direction } = words;
  const { planned, letter, name, about, authority, translated } = content;
  const { outcome } = letter;
  const place = planned.facts['destinationCountry'];
  // What was approved before a revision may have been another country.
  const isAsDecided = about === 'journey' || !letter.suspendedBecause.includes('revised');
  const to = isAsDecided && typeof place === 'string' && place !== 'unknown' ? country(place) : t('destination');
  const isOwnWish = ['voluntary', 'assisted-voluntary'].some((basis) => basis === planned.facts['returnBasis']);
  // The journey letter gives no monitor's contact, so it points to the confirming partner's number.
  const partner = about === 'journey' && letter.reception?.phone != null ? letter.reception : null;
  return (
    <article lang={language} dir={direction} className="paper">
      <Text size="sm">{t('reference', { reference: caseNumberOf(planned.caseRef), authority })}</Text>
      <Title order={2}>{t(about === 'journey' ? 'title.journey' : `title.${outcome}`)}</Title>
      {name !== '' && <Text>{t('dear', { name })}</Text>}
      <Text>{about === 'journey' ? t('what.journey', { to }) : t(`what.${outcome}`, { to, day: day(letter.decidedAt) })}</Text>
      {about === 'decision' && <Why words={words} letter={letter} translated={translated} />}
      {about === 'decision' && (
        <Grounds
          words={words}
          planned={planned}
          codes={letter.openSafeguards}
          isRefused={outcome === 'refused'}
          isReferred={content.isReferred}
        />
      )}
      {about === 'decision' && outcome === 'approved' && <Arrival words={words} content={content} />}
      {about === 'journey' && <Legs words={words} content={content} />}
      {about === 'journey' && <Reception words={words} content={content} />}
      <Title order={3}>{t('object')}</Title>
      {letter.timeToObject === null ? (
        <Text>{t('object.other')}</Text>
      ) : (
        <ToObject words={words} letter={letter} time={letter.timeToObject} about={about} />
      )}
      {partner !== null && (
        <Text>
          {t('object.call', { organisation: nameOfPartner(partner) })} <bdi>{partner.phone}</bdi>
        </Text>
      )}
      {about === 'decision' && letter.monitorContact !== null && (
        <Text>
          {t('monitor')} <bdi>{letter.monitorContact}</bdi>
        </Text>
      )}
      {outcome === 'approved' && isOwnWish && <Text>{t('change-mind')}</Text>}
      <Text fw={600}>{t('danger')}</Text>
      {partner === null ? (
        <Text fw={600}>{t(about === 'journey' ? 'on-the-way' : 'keep-private')}</Text>
      ) : (
        <Text fw={600}>
          {t('on-the-way.call', { organisation: nameOfPartner(partner) })} <bdi>{partner.phone}</bdi>
        </Text>
      )}
    </article>
  );
}
