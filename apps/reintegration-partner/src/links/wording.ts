import { isTimeZone } from '@safeguard/contracts';
import type { Language } from '@safeguard/pages';
import { meets } from '../support/support-request/offer-view.js';
import type { Funding, PartnerView } from '../support/support-request/offer-view.js';
import { TEXTS } from './all-texts.js';
import type { Journey } from './journey.js';
import type { Texts } from './texts.js';

/** `{name}` replaced by what it stands for. */
export const filled = (text: string, values: Readonly<Record<string, string>>): string =>
  text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole);

export const countryName = (code: string | null, language: Language): string =>
  code === null ? '–' : (new Intl.DisplayNames([language], { type: 'region' }).of(code) ?? code);

const languageName = (code: string, language: Language): string => new Intl.DisplayNames([language], { type: 'language' }).of(code) ?? code;

export const dayText = (day: string, language: Language): string =>
  new Intl.DateTimeFormat(language, { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(day));

/** Who does not meet the person is shown no day once she has left, and would answer for those that were planned. */
export const doubtText = (said: Texts, { state }: Journey): string =>
  state === 'left' ? `${said.neededNow} ${said.inDoubt}` : said.inDoubt;

function hourText({ arrivesAt, timeZone }: Journey, language: Language): string | null {
  if (arrivesAt === null) return null;
  const zone = timeZone !== null && isTimeZone(timeZone) ? timeZone : 'UTC';
  const format = new Intl.DateTimeFormat(language, { dateStyle: 'long', timeStyle: 'short', hourCycle: 'h23', timeZone: zone });
  return `${format.format(new Date(arrivesAt))} (${zone})`;
}

const counted = (count: number, unit: 'month' | 'day', language: Language): string =>
  new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' }).format(count);

function fundingText(funding: Funding | null, said: Texts, language: Language): string {
  if (funding === null) return said.fundingOpen;
  const { payer, currency, most, months, paidWithinDays } = funding;
  return filled(said.fundingTerms, {
    payer,
    amount: new Intl.NumberFormat(language, { style: 'currency', currency, maximumFractionDigits: 0 }).format(most),
    months: counted(months, 'month', language),
    days: counted(paidWithinDays, 'day', language),
  });
}

/** A request as lines of label and value: exactly what `partnerView` tells at this moment (docs/concepts/support.md). */
export function requestLines(view: PartnerView, language: Language, journey?: Journey): [label: string, value: string][] {
  const said = TEXTS[language];
  const { plannedWeeks, gender, dependants = 0 } = view;
  const age = said.ages[view.ageBand as keyof Texts['ages']];
  const knownGender = gender === undefined ? undefined : said.genders[gender as keyof Texts['genders']];
  const list = (values: readonly string[]): string => new Intl.ListFormat(language, { type: 'conjunction' }).format(values);
  const [comma, semicolon] = language === 'ar' ? ['، ', '؛ '] : [', ', '; '];
  const lines: [string, string | null][] = [
    [said.number, view.number],
    [said.place, [countryName(view.country, language), ...(view.region === null ? [] : [view.region])].join(comma)],
    [
      said.weeks,
      plannedWeeks === null || meets(view) || journey?.state === 'left'
        ? null
        : `${dayText(plannedWeeks.from, language)} – ${dayText(plannedWeeks.to, language)}`,
    ],
    [said.arrivesAt, journey !== undefined && meets(view) ? hourText(journey, language) : null],
    [said.person, [age, ...(knownGender === undefined ? [] : [knownGender])].join(comma)],
    [said.dependants, dependants === 0 ? null : String(dependants)],
    [said.languages, view.languages.length === 0 ? null : list(view.languages.map((code) => languageName(code, language)))],
    [said.services, view.services.map(({ code }) => said.serviceNames[code]).join(semicolon)],
    [said.accessible, view.accessibility.length === 0 ? null : said.answers.yes],
    [said.excluded, view.excludedPlaces.length === 0 ? null : view.excludedPlaces.join(comma)],
    [said.funding, fundingText(view.funding, said, language)],
    [said.answerBy, view.state === 'confirmed' ? null : dayText(view.answerBy, language)],
  ];
  return lines.filter((line): line is [string, string] => line[1] !== null);
}
