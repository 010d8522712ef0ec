import { forgetAllTyped } from '../ui/kept.js';

const tabs = new BroadcastChannel('signed out');

/** Nothing typed is left, or the browser asks whether to stay, and the case stands there for whoever comes by. */
export function beginAnew(at = '/'): void {
  forgetAllTyped();
  location.replace(at);
}

tabs.addEventListener('message', () => beginAnew());

/** Who signs out leaves the device, not one tab of it. */
export function leaveAllTabs(to: string): void {
  tabs.postMessage(null);
  beginAnew(to);
}
