/** The number of bytes kept from the end of a form, which holds its short fields and the button that was pressed. */
const TAIL_BYTES = 4_096;

/**
 * Reads a form, and drops its middle if it is longer than `keptBytes`. A stop or an urgent request with an overlong text is then shortened,
 * not refused.
 */
export async function shortenedForm(body: AsyncIterable<Buffer>, keptBytes: number): Promise<Buffer> {
  const head: Buffer[] = [];
  let room = keptBytes - TAIL_BYTES;
  let tail = Buffer.alloc(0);
  let size = 0;
  for await (const chunk of body) {
    size += chunk.length;
    const taken = Math.min(room, chunk.length);
    room -= taken;
    if (taken > 0) head.push(chunk.subarray(0, taken));
    if (taken < chunk.length) tail = Buffer.concat([tail, chunk.subarray(taken)]).subarray(-TAIL_BYTES);
  }
  const wholeFrom = size <= keptBytes ? 0 : tail.indexOf('&');
  return Buffer.concat(wholeFrom < 0 ? head : [...head, tail.subarray(wholeFrom)]);
}
