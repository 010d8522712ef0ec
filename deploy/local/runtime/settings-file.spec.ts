import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dataLayout, defaultDataFolder } from './data-folder.mjs';
import { withOperatorsSettings } from './services.mjs';
import { settingsOf } from './settings-file.mjs';

const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-settings-file-')) });
afterAll(() => rmSync(layout.root, { recursive: true }));

test.each(['utf8', 'utf16le'] as const)('a settings file in %s with a BOM and CRLF is read, and the environment wins', (encoding) => {
  writeFileSync(layout.settingsFile, '\uFEFFA=1\r\n# B=0\r\nB=\'{"é":"#"}\'\r\nC=3\r\nNODE_EXTRA_CA_CERTS=ca.pem\r\n', encoding);
  expect(settingsOf(layout, { A: '', C: 'shell' })).toEqual({
    A: '1',
    B: '{"é":"#"}',
    C: 'shell',
    NODE_EXTRA_CA_CERTS: join(layout.root, 'ca.pem'),
  });
});

test('the data folder is never inside node_modules', () => {
  const folderFor = (program: string) => defaultDataFolder(program, { HOME: '/home/a' });
  writeFileSync(join(layout.root, 'package.json'), '{}');
  expect(folderFor('/clone/')).toBe('/clone/.data');
  expect(folderFor(`${layout.root}/node_modules/return-safeguard/`)).toBe(join(layout.root, '.data'));
  expect(folderFor(`${layout.root}/lib/node_modules/return-safeguard/`)).toBe('/home/a/.local/share/return-safeguard');
});

test('services get the certificate, proxy and tracing settings, and no other variable of the shell', () => {
  const network = { NODE_EXTRA_CA_CERTS: '/ca.pem', HTTPS_PROXY: 'http://127.0.0.1:1', no_proxy: 'a', OTEL_SERVICE_NAME: 'b' };
  expect(withOperatorsSettings('gateway', { PORT: '1' }, { ...network, AWS_SECRET: 'c' })).toEqual({ PORT: '1', ...network });
});

test.each(['INTAKE_TRANSIT_URL', 'INTAKE_PERSON_KEYS'])('%s replaces the key file', (name) => {
  const own = { INTAKE_PERSON_KEY_FILE: 'key' };
  expect([withOperatorsSettings('intake', own, {}), withOperatorsSettings('intake', own, { [name]: 'x' })]).toEqual([own, { [name]: 'x' }]);
});
