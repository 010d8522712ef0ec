import { forgetAllTyped } from '../shared/ui/form-state.js';

const tabs = new BroadcastChannel('signed out');

/** A sign-out on all devices that was asked for and not confirmed: the end of this session alone would look like its success. */
export const everywhere = { isOwed: false };

/** Nothing typed is left, or the browser asks whether to stay, and the case stands there for whoever comes by. */
export function beginAnew(at = '/'): void {
  forgetAllTyped();
  location.replace(at);
}

tabs.addEventListener('message', () => beginAnew());

/** Who signs out leaves the device, not one tab of it. */
export function leaveAllTabs(to: string): void {
  everywhere.isOwed = false;
  tabs.postMessage(null);
  beginAnew(to);
}
