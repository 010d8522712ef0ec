import { smtpFailure } from './smtp-failure.js';

test.each([
  ['RCPT TO', '550 5.1.1 not here', 'address'],
  ['RCPT TO', '550-5.2.1 disabled', 'address'],
  ['RCPT TO', '550 Unknown user', 'address'],
  ['RCPT TO', '550 relay not permitted', 'message'],
  ['RCPT TO', '550-Unknown user\n550 Sender verify failed', 'message'],
  ['RCPT TO', '550 5.1.0 <a@b.org>: Sender address rejected: User unknown', 'message'],
  ['RCPT TO', '550 5.4.5 Daily sending quota exceeded', 'message'],
  ['RCPT TO', '450 4.1.1 User unknown', 'message'],
  ['RCPT TO', '421 4.7.0 Try later', 'host'],
  ['MAIL FROM', '550 5.1.1 not here', 'host'],
  ['DATA', '554 Message rejected', 'message'],
  ['DATA', '452 disk full', 'host'],
])('%s answered with %j is a failure of the %s', (command, response, of) => {
  expect(smtpFailure({ command, response, responseCode: Number(response.slice(0, 3)) }).meaning.of).toBe(of);
});

test.each([
  ['EENVELOPE', 'No recipients defined', 'address'],
  ['EENVELOPE', 'Invalid sender', 'host'],
  ['EAUTH', 'Missing credentials for "PLAIN"', 'host'],
])('%s "%s" before the host is contacted is a failure of the %s', (code, message, of) => {
  expect(smtpFailure({ command: 'API', code, message }).meaning.of).toBe(of);
});

test.each([
  ['Timeout', true],
  ['Connection closed unexpectedly', true],
  ['Connection timeout', false],
  ['Greeting never received', false],
])('after "%s" the mail may have arrived: %s', (message, expected) => {
  expect(smtpFailure({ command: 'CONN', message }).meaning.isUnanswered ?? false).toBe(expected);
});
