import { PassThrough } from 'node:stream';
import { limited } from './raw-body.js';

test('a body that breaks off before anybody reads it ends no process, and says so to whoever reads it later', async () => {
  const body = new PassThrough();
  const file = limited(body, 10);
  body.emit('aborted');
  await new Promise((resolve) => file.on('close', resolve));
  await expect(file.toArray()).rejects.toMatchObject({ slug: 'unreadable-body' });
});

test('a body whose sender left while their token was checked is refused, and nobody waits for it', () => {
  expect(() => limited(new PassThrough().destroy(), 10)).toThrow('The body ended before it was complete.');
});
