import { testVhost } from '@safeguard/testing';

test('simultaneous administrative calls to the broker all succeed', async () => {
  const created = await Promise.allSettled(Array.from({ length: 8 }, () => testVhost()));
  const removed = await Promise.allSettled(created.flatMap((result) => (result.status === 'fulfilled' ? [result.value.remove()] : [])));
  expect([...created, ...removed].filter(({ status }) => status === 'rejected')).toEqual([]);
});
