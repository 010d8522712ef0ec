import { lazy, Suspense } from 'react';
import type { ComponentProps, ReactNode } from 'react';

// The list of regions is large, and most visits open no form that needs it.
const One = lazy(async () => ({ default: (await import('./region-select.js')).RegionSelect }));
const Several = lazy(async () => ({ default: (await import('./region-select.js')).RegionsSelect }));

export function RegionSelect({ fallback, ...props }: ComponentProps<typeof One> & { readonly fallback?: ReactNode }) {
  return (
    <Suspense fallback={fallback}>
      <One {...props} />
    </Suspense>
  );
}

export function RegionsSelect(props: ComponentProps<typeof Several>) {
  return (
    <Suspense>
      <Several {...props} />
    </Suspense>
  );
}
