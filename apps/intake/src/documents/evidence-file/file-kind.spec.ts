import { disposition, fileName, nameIn } from './file-kind.js';

test.each([
  ['../../etc/passwd', 'passwd.pdf'],
  ['C:\\Users\\x\\befund.pdf', 'befund.pdf'],
  ['report.pdf.exe', 'report.pdf.pdf'],
  ['a\u202Efdp.exe', 'a fdp.pdf'],
  ['x\r\nSet-Cookie: a=b', 'x Set-Cookie a b.pdf'],
  ['Довідка №7 (копія).PDF', 'Довідка 7 (копія).pdf'],
  ['..', undefined],
  ['', undefined],
  [undefined, undefined],
  ['n'.repeat(10_000), `${'n'.repeat(120)}.pdf`],
])('%j is kept as %j', (given, kept) => {
  expect(fileName(given, 'application/pdf')).toBe(kept);
});

test('a name travels by both forms of the header, and nothing in it ends the header', () => {
  const name = `Zoë's "report" (1).pdf`;
  expect(disposition(name, 'application/pdf', false)).toBe(
    `attachment; filename="document.pdf"; filename*=UTF-8''Zo%C3%AB%27s%20%22report%22%20%281%29.pdf`,
  );
  expect(nameIn(disposition(name, 'application/pdf', false))).toBe(name);
  expect(nameIn('attachment; filename="a\\"b.pdf"')).toBe('a"b.pdf');
  expect(nameIn('attachment; filename=plain.pdf')).toBe('plain.pdf');
  expect(nameIn(`attachment; filename*=UTF-8''%ff`)).toBeUndefined();
  expect(nameIn('attachment')).toBeUndefined();
});

test('only what a browser shows without running it is ever shown', () => {
  expect(disposition('a.tif', 'image/tiff', true)).toMatch(/^attachment/);
  expect(disposition('a.png', 'image/png', true)).toMatch(/^inline/);
});
