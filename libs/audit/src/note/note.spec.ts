import { createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto';
import { leafHash } from '../merkle/hash.js';
import { checkpointText, parseCheckpoint } from './checkpoint.js';
import { cosign, cosignerOf } from './cosignature.js';
import { isSigned, parseNote, parseSignatureLine, signText, writeNote } from './note.js';
import { parseTlogProof, writeTlogProof } from './tlog-proof.js';
import { COSIGNATURE_V1, ED25519, encodeVerifierKey, parseVerifierKey, verifierKey } from './verifier-key.js';

/** The example from the format's reference implementation, golang.org/x/mod/sumdb/note. */
const GO = {
  verifier: 'PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW',
  seed: 'AYEKFALVFGyNhPJEMzD1QIDr+Y7hfZx09iUvxdXHKDFz',
  text: "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n",
  line: '— PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=',
};
const PKCS8 = Buffer.from('302e020100300506032b657004220420', 'hex');

describe('signed notes', () => {
  test("match the reference implementation's keys, key ids and signatures byte for byte", () => {
    const key = parseVerifierKey(GO.verifier);
    expect(key).toMatchObject({ name: 'PeterNeumann', type: ED25519 });
    expect(key.keyId.toString('hex')).toBe('c74f20a3');
    expect(encodeVerifierKey(key)).toBe(GO.verifier);
    const der = Buffer.concat([PKCS8, Buffer.from(GO.seed, 'base64').subarray(1)]);
    const privateKey = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
    expect(signText(GO.text, verifierKey('PeterNeumann', ED25519, createPublicKey(privateKey)), privateKey)).toBe(GO.line);
    const note = parseNote(writeNote(GO.text, [GO.line]));
    expect(note?.text).toBe(GO.text);
    expect(note && isSigned(note, [key])).toBe(true);
  });

  test('reject a truncated key, and a key with one changed character', () => {
    for (let from = 0; from < GO.verifier.length; from += 1)
      for (let to = from + 1; to <= GO.verifier.length; to += 1)
        if (to - from < GO.verifier.length) expect(() => parseVerifierKey(GO.verifier.slice(from, to))).toThrow();
    for (let at = 0; at < GO.verifier.length; at += 1)
      expect(() =>
        parseVerifierKey(`${GO.verifier.slice(0, at)}${GO.verifier[at] === 'b' ? 'c' : 'b'}${GO.verifier.slice(at + 1)}`),
      ).toThrow();
  });

  test('ignore unknown keys, and are invalid if a known key’s signature is wrong or no known key signed', () => {
    const [mine, other] = [generateKeyPairSync('ed25519'), generateKeyPairSync('ed25519')];
    const key = verifierKey('log.example', ED25519, mine.publicKey);
    const stranger = verifierKey('other.example', ED25519, other.publicKey);
    const [line, strange] = [signText('text\n', key, mine.privateKey), signText('text\n', stranger, other.privateKey)];
    const noteOf = (text: string, ...lines: string[]): boolean => {
      const note = parseNote(writeNote(text, lines));
      return note !== undefined && isSigned(note, [key]);
    };
    expect(noteOf('text\n', strange, line)).toBe(true);
    expect(noteOf('text\n', strange)).toBe(false);
    expect(noteOf('other\n', line)).toBe(false);
    expect(noteOf('text\n', line, signText('other\n', key, mine.privateKey))).toBe(false);
  });

  test.each([
    '',
    'text\n',
    'text\n\n',
    'text\n\n— name AAAA',
    'text\n\n- name AAAAAAAA\n',
    'te\u0001xt\n\n— name AAAAAAAA\n',
    'text\n\n— na me AAAAAAAA\n',
    'text\n\n— name AAAA\n',
    'text\n\n— name AAAAAAB=\n',
  ])('%j is not a note', (text) => {
    expect(parseNote(text)).toBeUndefined();
  });
});

describe('checkpoints', () => {
  const root = leafHash(Buffer.from('x'));
  test('parse back to what was written', () => {
    const checkpoint = { origin: 'example.com/behind-the-sofa', size: 20_852_163, root };
    expect(parseCheckpoint(checkpointText(checkpoint))).toEqual(checkpoint);
    expect(parseCheckpoint('example.com/behind-the-sofa\n20852163\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n')?.size).toBe(20_852_163);
  });
  test.each(['', '\n1\n', 'o\n01\n', 'o\n-1\n', 'o\n1\n'])('%j is not a checkpoint', (start) => {
    expect(parseCheckpoint(`${start}${start === 'o\n1\n' ? 'AAAA' : root.toString('base64')}\n`)).toBeUndefined();
  });
});

describe('cosignatures', () => {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const witness = verifierKey('witness.example/w1', COSIGNATURE_V1, publicKey);
  const text = checkpointText({ origin: 'log.example', size: 7, root: leafHash(Buffer.from('x')) });
  const at = new Date('2027-03-01T10:00:00.000Z');
  const line = cosign(text, witness, privateKey, at);

  test('say which witness saw the checkpoint, and when', () => {
    const parsed = parseSignatureLine(line);
    expect(parsed && cosignerOf(text, parsed, [witness])).toEqual({ key: witness, at });
    expect(parseVerifierKey(encodeVerifierKey(witness))).toMatchObject({ name: witness.name, type: COSIGNATURE_V1 });
  });

  test('are rejected for another text, witness, key type or time', () => {
    const parsed = parseSignatureLine(line);
    if (parsed === undefined) throw new Error('not parsed');
    expect(cosignerOf(text.replace('7', '8'), parsed, [witness])).toBeUndefined();
    expect(cosignerOf(text, parsed, [])).toBeUndefined();
    expect(cosignerOf(text, parsed, [verifierKey(witness.name, ED25519, publicKey)])).toBeUndefined();
    const later = Buffer.from(parsed.signature);
    later.writeBigUInt64BE(later.readBigUInt64BE(0) + 1n);
    expect(cosignerOf(text, { ...parsed, signature: later }, [witness])).toBeUndefined();
    expect(cosignerOf(text, { ...parsed, signature: later.subarray(0, 7) }, [witness])).toBeUndefined();
  });
});

test('a proof parses back to what was written, and a malformed one is rejected', () => {
  const proof = { index: 73_894, path: [leafHash(Buffer.of(1)), leafHash(Buffer.of(2))], note: writeNote(GO.text, [GO.line]) };
  expect(parseTlogProof(writeTlogProof(proof))).toEqual(proof);
  expect(parseTlogProof(writeTlogProof({ ...proof, path: [] }))).toEqual({ ...proof, path: [] });
  const withExtra = writeTlogProof(proof).replace('\nindex', '\nextra YWdl\nindex');
  expect(parseTlogProof(withExtra)).toEqual(proof);
  expect(parseTlogProof(writeTlogProof(proof).replace('@v1', '@v2'))).toBeUndefined();
  expect(parseTlogProof(writeTlogProof(proof).replace('73894', '073894'))).toBeUndefined();
});
