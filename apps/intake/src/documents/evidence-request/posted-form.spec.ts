import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { readForm } from './posted-form.loader.js';

test('a form whose sender left before it was read is not waited for', async () => {
  const body = new PassThrough();
  await once(body.destroy(), 'close');
  await expect(readForm(body, 'multipart/form-data; boundary=b', text)).rejects.toMatchObject({ status: 400 });
}, 10_000);
