import { Problem } from '@safeguard/platform';

/** The same for every cause, and for whoever asks. */
export const requestPaused = (): Problem =>
  new Problem('request-paused', 409, 'The support request is paused. Try again when the pause has ended.');
