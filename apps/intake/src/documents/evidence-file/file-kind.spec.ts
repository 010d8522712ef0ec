import { disposition, fileName, parseFileName } from './file-kind.js';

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
])('%j is stored as %j', (given, kept) => {
  expect(fileName(given, 'application/pdf')).toBe(kept);
});

test('a file name is encoded in both forms of the Content-Disposition header, and cannot break out of the header', () => {
  const name = `Zoë's "report" (1).pdf`;
  expect(disposition(name, 'application/pdf', false)).toBe(
    `attachment; filename=document.pdf; filename*=UTF-8''Zo%C3%AB%27s%20%22report%22%20%281%29.pdf`,
  );
  expect(parseFileName(disposition(name, 'application/pdf', false))).toBe(name);
  expect(parseFileName('attachment; filename="a\\"b.pdf"')).toBe('a"b.pdf');
  expect(parseFileName('attachment; filename=plain.pdf')).toBe('plain.pdf');
  expect(parseFileName(`attachment; filename*=UTF-8''%ff`)).toBeUndefined();
  expect(parseFileName('attachment')).toBeUndefined();
});

test('only types that a browser displays without running them are served inline', () => {
  expect(disposition('a.tif', 'image/tiff', true)).toMatch(/^attachment/);
  expect(disposition('a.png', 'image/png', true)).toMatch(/^inline/);
});
