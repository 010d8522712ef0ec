import { directionOf } from '@safeguard/vocabulary/languages';
import { DirectionProvider, MantineProvider } from '@mantine/core';
import { MutationCache, QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { STYLE_NONCE } from '../shared/app/style-nonce.js';
import { markAccepted } from '../shared/ui/form-state.js';
import { watchConnection } from '../shared/api/connection.js';
import { dropRefusedData } from '../shared/api/drop-refused-data.js';
import { problemOf } from '../shared/api/problem.js';
import { SignedIn } from './session.js';
import { colours, theme } from './theme.js';

/** A write can change any visible data, so all queries are refetched without waiting for a live update. */
const mutationCache = new MutationCache({
  onSuccess: (_data, _variables, _context, { meta }) => {
    if (typeof meta?.['draft'] === 'string') markAccepted(meta['draft']);
    return queries.invalidateQueries();
  },
  // After a 412, refetch all data, because the user must read the latest version. Partners, drafts and duty staff get no live updates.
  onError: (error) => (problemOf(error)?.status === 412 ? queries.invalidateQueries() : undefined),
});

/** Only network and server errors are retried, because a rejected request would be rejected again. */
export const queries: QueryClient = new QueryClient({
  mutationCache,
  defaultOptions: {
    queries: { staleTime: 5_000, retry: (failures, error) => failures < 2 && (problemOf(error)?.status ?? 503) >= 500 },
    mutations: { retry: false, networkMode: 'always' },
  },
});
dropRefusedData(queries);
watchConnection();

// The library that locks scrolling behind dialogs reads the nonce from this global.
Object.assign(globalThis, { __webpack_nonce__: STYLE_NONCE });

export function App() {
  const { i18n } = useTranslation();
  const direction = directionOf(i18n.language);
  return (
    <DirectionProvider key={direction} initialDirection={direction} detectDirection={false}>
      <MantineProvider theme={theme} cssVariablesResolver={colours} defaultColorScheme="auto" getStyleNonce={() => STYLE_NONCE}>
        <QueryClientProvider client={queries}>
          <SignedIn />
        </QueryClientProvider>
      </MantineProvider>
    </DirectionProvider>
  );
}
