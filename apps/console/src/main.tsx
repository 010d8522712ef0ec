import './shell/library.css';
import './shell/console.css';
import './shell/frame.css';
import './shell/lists.css';
import './shell/status.css';
import { fetchAhead } from './shell/prefetch.js';

const place = document.getElementById('console');
if (place === null) throw new Error('index.html has no place for the console');
// A browser may bring back a page that was left, with everything in it: after a sign-out nobody must see it again.
addEventListener('pageshow', (event) => {
  if (event.persisted) location.reload();
});
const ahead = fetchAhead().catch(() => undefined);
// Not a top-level await: the frame imports from this script's file, and would wait for it forever.
void import('./shell/start.js').then(({ start }) => start(place, ahead));
