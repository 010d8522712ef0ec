import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { readForm } from './posted-form.loader.js';

test('rejects at once a form whose sender disconnected before it was read', async () => {
  const body = new PassThrough();
  await once(body.destroy(), 'close');
  await expect(readForm(body, 'multipart/form-data; boundary=b', text, { fields: 1, fieldSize: 10 })).rejects.toMatchObject({
    status: 400,
  });
});
