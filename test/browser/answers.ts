import type { Page, Request, Route } from 'playwright-core';
import { OPERATIONS, resolved } from '../security/operations.js';
import type { Schema } from '../security/operations.js';

/** Tried wherever somebody types: elements, handlers, addresses that run, templates of several kinds, and letters that turn the line around. */
const TRICKS = [
  `javascript:alert(1)//"><img src=x onerror=alert(1)><script>alert(1)</script><svg/onload=alert(1)>`,
  `[read](javascript:alert(1)) <a href="javascript:alert(1)">on</a> <iframe srcdoc="<script>alert(1)</script>"></iframe>`,
  `{{constructor.constructor('alert(1)')()}} \${alert(1)} <%= alert(1) %> $t(app:session.ended) \u202etxt.exe\u2066`,
].join(' ');
/** Stands in the page where one of these became more than text. */
const COME_ALIVE = '[onerror], [onload], [srcdoc], [href^="javascript:" i], script:not([src]):not([type]), img[src="x"]';

/** Names of ours, not words of a person: the API accepts them from a list only, or in a form that holds no trick. */
const CODES = new Set(
  `accounts officer deputy responsible userId onBehalfOf key code codes relation ageBand gender country fromCountry toCountry toRegion regions region premises place currency
   destinationCountry destinationRegion destinationAdmission travelFitness bestInterestsOutcome childHeard state dimension noteId evidenceIds persons
   safeguards addedServices returns language languages timeZone departsZone arrivesZone departsLocal arrivesLocal cursor
   about applies met condition nonce referenceEnd dated until questions organisation line
   kind step body mechanism recipient sheetVersion limitationDate birthDate nationalities countries excludedPlaces
   countryColumn yearColumn filterColumn account localCurrency`.split(/\s+/),
);

function freeIn(schema: Schema, name = '', above: readonly Schema[] = []): string[] {
  const { type, enum: values, format, items, properties = {} } = resolved(schema);
  if (above.includes(resolved(schema)) || values !== undefined || format !== undefined) return [];
  if (type === 'string') return CODES.has(name) ? [] : [name];
  const within = [...above, resolved(schema)];
  return [
    ...(items === undefined ? [] : freeIn(items, name, within)),
    ...Object.entries(properties).flatMap(([field, each]) => freeIn(each, field, within)),
  ];
}

/** The same words under other names by which the API gives them back, what it quotes of files and of other systems, and an identity, which has no schema. */
const GIVEN_BACK = [
  ...['endReason', 'endReasons', 'column', 'warnings', 'detail', 'error', 'lastFailure'],
  ...['given', 'family', 'full', 'birthPlace', 'address', 'safeWay', 'phones', 'emails', 'recordedBy'],
];

/** Every field of the API in which somebody writes what they want. */
const FREE_TEXT: ReadonlySet<string> = new Set([
  ...OPERATIONS.flatMap(({ body }) => (body === undefined ? [] : freeIn(body))),
  ...GIVEN_BACK,
]);

/** Those of them that were in an answer to some page. */
const spoiltNames = new Set<string>();

/** Given back only to the API clients that send it. The console sends `filters`. */
const NOT_IN_CONSOLE = 'filterValue';

/** Free text that the API can give back, and never gave to a page: whether it runs there, nobody has seen. */
export function neverSpoilt(): string[] {
  const saidBack = new Set([...OPERATIONS.flatMap(({ answers }) => answers.flatMap((answer) => freeIn(answer))), ...GIVEN_BACK]);
  return [...FREE_TEXT].filter((name) => saidBack.has(name) && name !== NOT_IN_CONSOLE && !spoiltNames.has(name));
}

const OURS = /^(?:\d{4}-\d\d-\d\d|[0-9a-f-]{36}$|[A-Z]{2}(?:-\w+)*$|\d+$)/;

/** The same answer, as if whoever wrote any of it had tried everything. */
function spoilt(value: unknown, name = ''): unknown {
  if (typeof value === 'string') {
    if (!FREE_TEXT.has(name) || OURS.test(value)) return value;
    spoiltNames.add(name);
    return `${value} ${TRICKS}`;
  }
  if (Array.isArray(value)) return value.map((each) => spoilt(each, name));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([field, each]) => [field, spoilt(each, field)]));
}

/** The same answer of a system in which nothing has happened yet. */
const emptied = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, name === 'items' || name === 'entries' ? [] : each]))
    : value;

async function altered(route: Route, alter: (value: unknown) => unknown): Promise<void> {
  try {
    const response = await route.fetch();
    const isJson = response.headers()['content-type']?.includes('json') === true;
    await route.fulfill(isJson ? { response, json: alter(await response.json()) } : { response });
  } catch {
    // The page went on before its answer came; one that still waits for it shows that nothing does.
    await route.abort().catch(() => undefined);
  }
}

const BROKEN = { type: '/problems/unavailable', title: 'Not available', status: 503, detail: 'A service does not answer.' };

const refuse = (route: Route) => route.fulfill({ status: 503, contentType: 'application/problem+json', json: BROKEN });

/** Who asks changes nothing. */
const asks = (request: Request): boolean => request.method() === 'GET' || request.url().endsWith('/search');

/** The stream of news goes on. */
const ANSWERED = /\/api\/(?!alerts\/stream)/;

/** What the API says in each state that a screen can be in. */
const ANSWERS = {
  hostile: (route: Route) => altered(route, (value) => spoilt(value)),
  empty: (route: Route) => altered(route, emptied),
  error: refuse,
  refusing: (route: Route) => (asks(route.request()) ? route.continue() : refuse(route)),
  loading: () => undefined,
} as const;
export type Answers = keyof typeof ANSWERS;

/** From now on the API answers this page so. */
export async function answerWith(page: Page, how: Answers): Promise<void> {
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.route(ANSWERED, ANSWERS[how]);
}

/** What of it became more than text. */
export const cameAlive = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('${COME_ALIVE}')].map((each) => each.outerHTML.slice(0, 200))`);
