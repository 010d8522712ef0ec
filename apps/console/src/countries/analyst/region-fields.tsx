import { lazy, Suspense } from 'react';
import type { ComponentProps } from 'react';

// The list of regions is large, and most readers of a country's page open no form.
const One = lazy(async () => ({ default: (await import('../../shared/ui/region-select.js')).RegionSelect }));
const Several = lazy(async () => ({ default: (await import('../../shared/ui/region-select.js')).RegionsSelect }));

export function RegionSelect(props: ComponentProps<typeof One>) {
  return (
    <Suspense>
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
