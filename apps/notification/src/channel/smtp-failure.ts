import { SendFailure } from './send-failure.js';
import type { FailureMeaning } from './send-failure.js';

type SmtpError = Readonly<Partial<Record<'code' | 'command' | 'response' | 'message', string> & { responseCode: number }>>;

/** The codes of RFC 3463 and 7505 for a recipient, and the words of hosts that have none. */
const NO_MAILBOX = /^5\d\d[ -](?:5\.1\.(?:[1236]|10)|5\.2\.1)\b|^55\d.*(?:user unknown|unknown user|no such (?:user|mailbox))/i;
/** It closes the connection, or wants TLS or a password first, whichever command it says so to. */
const OF_HOST = [421, 530, 535];
/** After the greeting. Nodemailer does not say whether the mail had been handed over by then. */
const UNANSWERED = ['Timeout', 'Connection closed unexpectedly'];

/** Of what nodemailer throws. */
export function smtpFailure(error: unknown): SendFailure {
  const { code = 'failed', responseCode } = error as SmtpError;
  return new SendFailure(responseCode === undefined ? code : `${code} ${responseCode}`, meaningOf(error as SmtpError));
}

/** Hosts put off until RCPT what they have against the sender, its quota or relaying: a 550 there does not say that the address is bad. */
function meaningOf({ code, command, responseCode, response = '', message = '' }: SmtpError): FailureMeaning {
  if (command === 'API' && code === 'EENVELOPE' && /^(?:No|Invalid) recipient/.test(message)) return { of: 'address' };
  if (UNANSWERED.includes(message)) return { of: 'host', isUnanswered: true };
  if (responseCode === undefined || OF_HOST.includes(responseCode)) return { of: 'host' };
  if (command === 'RCPT TO' && NO_MAILBOX.test(response) && !/sender/i.test(response)) return { of: 'address' };
  const isRefused = responseCode >= 500;
  return command === 'RCPT TO' || (command === 'DATA' && isRefused) ? { of: 'message', isRefused } : { of: 'host' };
}
