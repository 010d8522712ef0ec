import { pipeline, Readable } from 'node:stream';
import type { Duplex } from 'node:stream';

/**
 * Pipes a source through a transform and yields the output. An error in either ends both and is thrown to the reader. A reader that stops
 * early also ends both. `Readable.compose` leaves errors unhandled in both cases.
 */
export async function* through<In, Out>(source: AsyncIterable<In> | Iterable<In>, transform: Duplex): AsyncGenerator<Out> {
  pipeline(Readable.from(source), transform, () => undefined);
  yield* transform as AsyncIterable<Out>;
}
