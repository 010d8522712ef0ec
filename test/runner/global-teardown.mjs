/** Stops what the set-up started, and only that. */
export { tearDown as default } from './global-setup.mjs';
