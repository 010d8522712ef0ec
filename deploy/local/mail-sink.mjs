/** The mail host of `npm start`: takes every message, sends none on, keeps each as it came (.eml) and to open in a browser (.html). */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { simpleParser } from 'mailparser';
import { SMTPServer } from 'smtp-server';

const LARGEST_MESSAGE = 5 * 1024 * 1024;

/** The server only notes that its limit is passed, and reads on. */
async function wholeMessage(stream) {
  const chunks = [];
  for await (const chunk of stream) if (!stream.sizeExceeded) chunks.push(chunk);
  if (stream.sizeExceeded) throw Object.assign(new Error('The message is too large'), { responseCode: 552 });
  return Buffer.concat(chunks);
}

export async function startMailSink({ port, host = '127.0.0.1', folder, onMail = () => undefined }) {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  let count = 0;
  const keep = async (message) => {
    count += 1;
    const name = join(folder, `${new Date().toISOString().replaceAll(':', '-')}-${String(count).padStart(4, '0')}`);
    writeFileSync(`${name}.eml`, message, { mode: 0o600 });
    const { subject = '(no subject)', html, textAsHtml = '' } = await simpleParser(message);
    const file = `${name}.html`;
    writeFileSync(file, html || `<meta charset="utf-8">${textAsHtml}`, { mode: 0o600 });
    // Whom it is for stands in the mail, and in no log.
    onMail({ file, subject });
  };
  const server = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS', 'AUTH'],
    size: LARGEST_MESSAGE,
    onData(stream, _session, done) {
      // What cannot be kept, on a full disk, is refused for now, and its sender tries again.
      wholeMessage(stream)
        .then(keep)
        .then(() => done(), done);
    },
  });
  server.on('error', () => undefined); // a client that hangs up is no concern of ours
  await new Promise((resolve, reject) => {
    server.server.once('error', reject);
    server.listen(port, host, resolve);
  });
  return { port: server.server.address().port, stop: () => new Promise((resolve) => server.close(resolve)) };
}

/** As a process of its own in the compose file: PORT, HOST, MAIL_FOLDER. */
if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { PORT, HOST, MAIL_FOLDER } = process.env;
  const sink = await startMailSink({
    port: Number(PORT),
    host: HOST,
    folder: MAIL_FOLDER,
    onMail: ({ file, subject }) => console.log(JSON.stringify({ level: 'info', message: 'mail kept', subject, file })),
  });
  for (const signal of ['SIGTERM', 'SIGINT']) process.once(signal, () => void sink.stop().then(() => process.exit(0)));
}
