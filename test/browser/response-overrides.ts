import type { Page, Request, Route } from 'playwright-core';
import { OPERATIONS, resolved } from '../security/operations.js';
import type { Schema } from '../security/operations.js';

/** Injection payloads for free-text fields: HTML elements, event handlers, script URLs, template syntax and right-to-left overrides. */
const INJECTION_PAYLOADS = [
  `javascript:alert(1)//"><img src=x onerror=alert(1)><script>alert(1)</script><svg/onload=alert(1)>`,
  `[read](javascript:alert(1)) <a href="javascript:alert(1)">on</a> <iframe srcdoc="<script>alert(1)</script>"></iframe>`,
  `{{constructor.constructor('alert(1)')()}} \${alert(1)} <%= alert(1) %> $t(app:session.ended) \u202etxt.exe\u2066`,
].join(' ');
/** Matches the elements that appear if a payload is rendered as markup instead of text. */
const INJECTED_SELECTOR =
  '[onerror], [onload], [srcdoc]:not(.document-frame), [href^="javascript:" i], script:not([src]):not([type]), img[src="x"]';

/** Fields that hold codes, not free text. The API accepts only listed values, or a format that cannot carry a payload. */
const CODES = new Set(
  `accounts officer deputy responsible userId onBehalfOf key code codes relation ageBand gender country fromCountry toCountry toRegion regions region premises place currency
   destinationCountry destinationRegion destinationAdmission travelFitness bestInterestsOutcome childHeard state dimension noteId evidenceIds persons
   safeguard safeguards addedServices returns language languages timeZone departsZone arrivesZone departsLocal arrivesLocal cursor
   about applies met condition nonce referenceEnd dated until questions organisation line
   kind step body mechanism recipient sheetVersion limitationDate birthDate nationalities countries excludedPlaces
   countryColumn yearColumn filterColumn account localCurrency holidayPlace`.split(/\s+/),
);

function freeTextFieldsOf(schema: Schema, name = '', above: readonly Schema[] = []): string[] {
  const { type, enum: values, format, items, properties = {} } = resolved(schema);
  if (above.includes(resolved(schema)) || values !== undefined || format !== undefined) return [];
  if (type === 'string') return CODES.has(name) ? [] : [name];
  const within = [...above, resolved(schema)];
  return [
    ...(items === undefined ? [] : freeTextFieldsOf(items, name, within)),
    ...Object.entries(properties).flatMap(([field, each]) => freeTextFieldsOf(each, field, within)),
  ];
}

/**
 * Free text found only in responses: renamed request fields, quotations from files and other systems, and identity fields, which have no
 * schema.
 */
const RESPONSE_ONLY_FIELDS = [
  ...['endReason', 'endReasons', 'column', 'warnings', 'detail', 'error', 'lastFailure'],
  ...['given', 'family', 'full', 'birthPlace', 'address', 'safeWay', 'phones', 'emails', 'recordedBy'],
];

/** Every free-text field of the API. */
const FREE_TEXT: ReadonlySet<string> = new Set([
  ...OPERATIONS.flatMap(({ body }) => (body === undefined ? [] : freeTextFieldsOf(body))),
  ...RESPONSE_ONLY_FIELDS,
]);

/** The free-text fields that received a payload in at least one response. */
const injectedFields = new Set<string>();

/** `filterValue` is returned only to API clients that send it, and in responses, `issuer` is a code. */
const NOT_IN_CONSOLE = ['filterValue', 'issuer'];

/** Lists the free-text response fields that never received a payload, so their escaping is untested. */
export function fieldsNeverInjected(): string[] {
  const returnedFields = new Set([
    ...OPERATIONS.flatMap(({ answers }) => answers.flatMap((answer) => freeTextFieldsOf(answer))),
    ...RESPONSE_ONLY_FIELDS,
  ]);
  return [...FREE_TEXT].filter((name) => returnedFields.has(name) && !NOT_IN_CONSOLE.includes(name) && !injectedFields.has(name));
}

const GENERATED_VALUE = /^(?:\d{4}-\d\d-\d\d|[0-9a-f-]{36}$|[A-Z]{2}(?:-\w+)*$|\d+$)/;

/** Returns the response body with the payloads appended to every free-text field. */
function withPayloads(value: unknown, name = ''): unknown {
  if (typeof value === 'string') {
    if (!FREE_TEXT.has(name) || GENERATED_VALUE.test(value)) return value;
    injectedFields.add(name);
    return `${value} ${INJECTION_PAYLOADS}`;
  }
  if (Array.isArray(value)) return value.map((each) => withPayloads(each, name));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([field, each]) => [field, withPayloads(each, field)]));
}

/** Returns the response body with its lists emptied, as in a new installation. */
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
    // The page navigated away before the response arrived. A page that is still waiting shows a network error.
    await route.abort().catch(() => undefined);
  }
}

const BROKEN = { type: '/problems/unavailable', title: 'Not available', status: 503, detail: 'A service does not answer.' };

const refuse = (route: Route) => route.fulfill({ status: 503, contentType: 'application/problem+json', json: BROKEN });

/** Whether the request only reads data. */
const isReadOnly = (request: Request): boolean => request.method() === 'GET' || request.url().endsWith('/search');

/** Matches every API route except the alert stream, which keeps running. */
const OVERRIDDEN_ROUTES = /\/api\/(?!alerts\/stream)/;

/** The route handler that simulates each state of a screen. */
const RESPONSE_MODES = {
  hostile: (route: Route) => altered(route, (value) => withPayloads(value)),
  empty: (route: Route) => altered(route, emptied),
  error: refuse,
  refusing: (route: Route) => (isReadOnly(route.request()) ? route.continue() : refuse(route)),
  loading: () => undefined,
} as const;
export type ResponseMode = keyof typeof RESPONSE_MODES;

const modes = new WeakMap<Page, ResponseMode>();

/** Whether the page's responses carry injection payloads. These also alter ids, so that the page finds no name for them. */
export const hasHostileResponses = (page: Page): boolean => modes.get(page) === 'hostile';

/** Overrides all further API responses to this page in the given mode. */
export async function overrideResponses(page: Page, how: ResponseMode): Promise<void> {
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.route(OVERRIDDEN_ROUTES, RESPONSE_MODES[how]);
  modes.set(page, how);
}

/** Returns the elements that were created from injection payloads. */
export const injectedElements = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('${INJECTED_SELECTOR}')].map((each) => each.outerHTML.slice(0, 200))`);
