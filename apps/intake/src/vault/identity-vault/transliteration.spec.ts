import { createHash } from 'node:crypto';
import { inLatin } from './name-sounds.js';

test('capitals are transliterated like small letters', () => {
  expect(['THUÝ', 'Thuý', 'GROẞ', 'Groß'].map(inLatin)).toEqual(['thuy', 'thuy', 'gross', 'gross']);
});

// If a library update changes this digest, stored names no longer match. Add a data migration like `…-transliteration.data.sql`.
test('every character is transliterated as in the stored blind indexes', () => {
  const characters = Array.from({ length: 0xd800 }, (_, code) => String.fromCodePoint(code)).filter((each) => /\p{L}/u.test(each));
  const transliterated = characters.map(inLatin).filter((latin) => latin !== '');
  expect(createHash('sha256').update(transliterated.join()).digest('hex').slice(0, 16)).toBe('16e88791f35c9753');
});
