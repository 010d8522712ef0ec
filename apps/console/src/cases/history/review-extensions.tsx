import { lazy, Suspense } from 'react';
import type { Destination } from './review-diff.js';

const ExtendedEditions = lazy(async () => ({ default: (await import('../../countries/readiness/extended-editions.js')).ExtendedEditions }));

/** Names the extended editions that a review used, if any. */
export function ReviewExtensions({ destination: { dimensions = [] } }: { readonly destination: Destination }) {
  const extended = dimensions
    .flatMap(({ indicators }) => indicators)
    .flatMap(({ publisher, edition, extension, fresh }) =>
      extension !== undefined && fresh ? [{ name: `${publisher}, ${edition}`, extension }] : [],
    );
  if (extended.length === 0) return null;
  return (
    <Suspense>
      <ExtendedEditions editions={[...new Map(extended.map((one) => [one.name, one])).values()]} />
    </Suspense>
  );
}
