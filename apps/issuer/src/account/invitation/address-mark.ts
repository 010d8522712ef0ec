import { digestOf } from '../../credential/secrets.js';

/** Lowercases only ASCII letters. The Kelvin sign would otherwise become a k, although it names another mailbox. */
export const markOf = (email: string): string => digestOf(email.replace(/[A-Z]/g, (letter) => letter.toLowerCase())).toString('base64url');
