import './shell/library.css';
import './shell/console.css';
import './shell/frame.css';
import './shell/lists.css';
import './shell/status.css';
import './shell/demonstration.css';
import { prefetchFirstScreen } from './shell/prefetch.js';

const place = document.getElementById('console');
if (place === null) throw new Error('index.html has no place for the console');
// Reloads a page that the browser restores from its cache, because its content must not be visible after a sign-out.
addEventListener('pageshow', (event) => {
  if (event.persisted) location.reload();
});
// The service worker shows the cached page at once, and says so if the server has another one. Insecure origins have no service worker.
if ('serviceWorker' in navigator) navigator.serviceWorker.addEventListener('message', () => location.reload());
const ahead = prefetchFirstScreen();
// Avoids a top-level await, because the app shell imports from this script's chunk, so the two would deadlock.
void import('./shell/start.js').then(({ start }) => start(place, ahead));
