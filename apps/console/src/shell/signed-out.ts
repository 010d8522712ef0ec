import { clearAllDrafts } from '../shared/ui/form-state.js';

const tabs = new BroadcastChannel('signed out');

/**
 * Set while a sign-out on all devices is requested but not confirmed. Without this flag, ending only this session would look like success.
 */
export const signOutEverywhere = { isOwed: false };

/**
 * Clears all drafts and reloads the console. If drafts remained, the browser would ask whether to leave the page, and the case would stay
 * visible to others.
 */
export function restartConsole(at = '/'): void {
  clearAllDrafts();
  location.replace(at);
}

tabs.addEventListener('message', () => restartConsole());

/** Signs the user out of every tab on this device. */
export function signOutAllTabs(to: string): void {
  signOutEverywhere.isOwed = false;
  tabs.postMessage(null);
  restartConsole(to);
}
