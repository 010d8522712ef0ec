import { PassThrough } from 'node:stream';
import { limited } from './raw-body.js';

test('a body that is aborted before it is read does not crash the process, and fails a later reader', async () => {
  const body = new PassThrough();
  const file = limited(body, 10);
  body.emit('aborted');
  await new Promise((resolve) => file.on('close', resolve));
  await expect(file.toArray()).rejects.toMatchObject({ slug: 'unreadable-body' });
});

test('a body whose sender disconnected during the token check is rejected without waiting', () => {
  expect(() => limited(new PassThrough().destroy(), 10)).toThrow('The body ended before it was complete.');
});
