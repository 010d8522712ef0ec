/**
 * Lets the console open where there is no network. It keeps files of the console only: never an answer of the API, a document, or
 * anything else about anybody.
 */
const FILES = 'console';
const NOT_A_PAGE = /^\/(?:api|auth|health|metrics)(?:\/|$)/;
const SCRIPT = /\/assets\/[^"]+\.js/;

/** The newest page there is; all addresses have the same. With a newer console the files of the one before go. */
async function page(request) {
  const files = await caches.open(FILES);
  const kept = await files.match('/');
  try {
    const answer = await fetch(request);
    // A proxy that speaks for a gateway that is away: as without a network.
    if (answer.status >= 500 || answer.status === 429) return kept ?? answer;
    const before = await kept?.clone().text();
    const now = await answer.clone().text();
    // Nor is a refusal, or the portal of a network, a newer console.
    if (!answer.ok || answer.redirected || !SCRIPT.test(now)) return answer;
    if (before !== undefined && SCRIPT.exec(before)?.[0] !== SCRIPT.exec(now)?.[0]) {
      for (const file of await files.keys()) await files.delete(file);
    }
    await files.put('/', answer.clone());
    return answer;
  } catch (error) {
    if (kept === undefined) throw error;
    return kept;
  }
}

/** Names of these files carry a digest of what is in them: once here, they are right for good. */
async function asset(request) {
  const files = await caches.open(FILES);
  const kept = await files.match(request);
  if (kept !== undefined) return kept;
  const answer = await fetch(request);
  if (answer.ok) await files.put(request, answer.clone());
  return answer;
}

self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  const { pathname, origin } = new URL(event.request.url);
  if (event.request.method !== 'GET' || origin !== self.location.origin) return;
  if (event.request.mode === 'navigate' && !NOT_A_PAGE.test(pathname)) event.respondWith(page(event.request));
  else if (pathname.startsWith('/assets/')) event.respondWith(asset(event.request));
});
