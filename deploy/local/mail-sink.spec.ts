import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createTransport } from 'nodemailer';
import { startMailSink } from './mail-sink.mjs';

test('a mail that cannot be saved is refused temporarily, an oversized mail permanently, and the server keeps running', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mail-'));
  const { port, stop } = await startMailSink({ port: 0, folder });
  const send = (text = 'News.') =>
    createTransport({ host: '127.0.0.1', port }).sendMail({ from: 'a@example.org', to: 'b@example.org', text });
  rmSync(folder, { recursive: true });
  await expect(send()).rejects.toMatchObject({ responseCode: 450 });
  mkdirSync(folder);
  await expect(send(`${'x'.repeat(63)}\n`.repeat(90_000))).rejects.toMatchObject({ responseCode: 552 });
  await send();
  expect(readdirSync(folder)).toHaveLength(2);
  await stop();
  rmSync(folder, { recursive: true });
});
