import { createHmac } from 'node:crypto';
import { forgivenAddress } from './forgiven-address.js';
import { readToken, signToken } from './signed-tokens.js';

test.each([
  ...['/api/info/', '/api/Info', '/api/info.', '/API/INFO', '/api/info%20', '/api/info).%E2%80%8F', '/api/info?utm_source=mail'].map(
    (typed) => [typed, '/api/info'],
  ),
  ['/Api/Info/Complaint/?LANG=fa-AF.', '/api/info/complaint?lang=fa-af'],
  ['/API/Answers/aB.c-_', '/api/answers/aB.c-_'],
  ['/api/answers/aB.c./', '/api/answers/aB.c'],
  ['/api/answers/aB.c%3E?fbclid=1&language=fr),', '/api/answers/aB.c?lang=fr'],
  ...['/api/answers', '/api/answers/a/b', '/api/answers/../returns', `/api/answers/${'a'.repeat(201)}`].map((typed) => [
    typed,
    '/api/answers/invalid',
  ]),
  ...['/api/information', '/api/answers-x', '/api/returns/?Limit=1'].map((other) => [other, other]),
])('%s is read as %s', (typed, meant) => {
  expect(forgivenAddress(typed, ['/api/info', '/api/info/complaint', '/api/answers/'])).toBe(meant);
});

test('a token consists of its parts and their signature, and can be read with any accepted key', () => {
  const signer = (keys: string[]) => (text: string) => keys.map((key) => createHmac('sha256', key).update(text).digest('base64url'));
  const token = signToken(['a', '1'], signer(['old']));
  expect(token).toBe(`a.1.${signer(['old'])('a.1')[0]}`);
  expect(readToken(token, signer(['new', 'old']))).toEqual(['a', '1']);
  expect(readToken(token, signer(['new']))).toBeUndefined();
  for (const altered of ['', 'a.1', `${token}.`, token.replace('a.1', 'a.2'), `${token.slice(0, -1)}é`])
    expect(readToken(altered, signer(['old']))).toBeUndefined();
});
