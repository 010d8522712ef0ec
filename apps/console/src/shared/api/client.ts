import createClient from 'openapi-fetch';
import type { Middleware } from 'openapi-fetch';
import createQueries from 'openapi-react-query';
import { answerTo, forgetAsked } from './prefetched-requests.js';
import type { paths } from './schema.js';

const SAFE = new Set(['GET', 'HEAD']);
/** After so long without a key or a pointer nobody sits there: what the page fetches by itself must not keep the session alive. */
const ATTENDED_MS = 60_000;

/** Keys of writes whose answer never came: the same write sent again is the same act, and is not done twice. */
const unanswered = new Map<string, { readonly key: string; readonly url: string }>();
const writeOf = new WeakMap<Request, string>();
/** Said at the door, by somebody who does not know whether an earlier attempt was done. */
const TURNED_AWAY = new Set([401, 403, 408, 429]);
/**
 * What halts a return is always said anew. The first may have arrived and been ended since: under its key the second would be answered
 * as done, and halt nothing. Nothing here can tell the two apart, and twice on record is the lesser harm.
 */
const halts = (url: string, body: string): boolean =>
  /\/(stop|bar|objections|suspensions|keeping)$/.test(url) || /"given":false|"outcome":"fails"/.test(body);

/** `/api/returns/<caseRef>`, `/api/subscriptions/duty`; none for what adds to a whole collection. */
const subjectOf = (url: string): string | undefined => /\/api\/[^/?]+\/[^/?]+/.exec(url)?.[0];

/**
 * A write that may have been done can have undone an earlier one about the same thing. Who then says the earlier one again means a new
 * act: under its old key it would be answered as done, and change nothing.
 */
function supersedeBy(request: Request): void {
  const [own, subject] = [writeOf.get(request), subjectOf(request.url)];
  if (own === undefined || subject === undefined) return;
  for (const [write, { url }] of unanswered) {
    const isUndone = subjectOf(url) === subject || (request.method === 'DELETE' && request.url.startsWith(`${url}/`));
    if (write !== own && isUndone) unanswered.delete(write);
  }
}

let csrfToken: string | undefined;
let onSessionEnded = (): void => undefined;
let lastInput = Date.now();
for (const kind of ['pointerdown', 'keydown', 'wheel', 'touchmove']) {
  addEventListener(kind, () => (lastInput = Date.now()), { passive: true, capture: true });
}

/** Who is signed in decides these; only `session.tsx` calls it. */
export function useSessionOf(session: { readonly csrfToken: string | undefined; readonly onEnded: () => void }): void {
  csrfToken = session.csrfToken;
  onSessionEnded = session.onEnded;
}

/**
 * What a proxy or the portal of a network says in the gateway's place fails like a lost connection. The library would give a failure
 * without a body as no error at all: a stop would be shown as done, and a report of danger be deleted as sent.
 */
function refuseForeign({ ok, status, redirected, headers }: Response, parseAs = 'json'): void {
  const type = headers.get('content-type');
  const isJson = type?.includes('json') === true;
  const isOurs = ok ? isJson || type === null || parseAs !== 'json' : isJson && headers.get('content-length') !== '0';
  if (redirected || !isOurs) throw new Error(`not an answer of the gateway: ${status}`);
}

const session: Middleware = {
  async onRequest({ request, options }) {
    if (Date.now() - lastInput > ATTENDED_MS) request.headers.set('x-unattended', '1');
    const answer = await answerTo(request);
    // No answer that comes from here is shown to `onResponse`.
    if (answer?.status === 401) onSessionEnded();
    if (answer !== undefined) refuseForeign(answer, options.parseAs);
    if (SAFE.has(request.method)) return answer;
    // What somebody wrote earlier names their own session: it must not go out as whoever signed in since.
    if (csrfToken !== undefined && !request.headers.has('x-csrf-token')) request.headers.set('x-csrf-token', csrfToken);
    if (request.headers.has('idempotency-key')) return undefined;
    const body = await request.clone().text();
    const write = `${request.method} ${request.url} ${body}`;
    const key = unanswered.get(write)?.key ?? crypto.randomUUID();
    if (!halts(request.url, body)) unanswered.set(write, { key, url: request.url });
    writeOf.set(request, write);
    request.headers.set('idempotency-key', key);
    return undefined;
  },
  onResponse({ request, response, options }) {
    const write = writeOf.get(request);
    if (write !== undefined) forgetAsked();
    if (response.ok || response.status >= 500) supersedeBy(request);
    if (response.status === 401) onSessionEnded();
    refuseForeign(response, options.parseAs);
    if (write !== undefined && response.status < 500 && !TURNED_AWAY.has(response.status)) unanswered.delete(write);
  },
  onError: ({ request }) => supersedeBy(request),
};

/** The whole public API, typed from docs/openapi.json. For calls outside of React; screens use `api`. */
export const client = createClient<paths>({ baseUrl: location.origin });
client.use(session);

/** `api.useQuery('get', '/api/…', { params })` and `api.useMutation('post', '/api/…')`: TanStack Query on that client. */
export const api = createQueries(client);

/** For `api.useInfiniteQuery`: lists are read in portions, each of which names the next. */
export const BY_CURSOR = {
  pageParamName: 'cursor',
  initialPageParam: null,
  getNextPageParam: (page: { readonly next?: string | null; readonly nextCursor?: string | null }) => page.next ?? page.nextCursor,
};
