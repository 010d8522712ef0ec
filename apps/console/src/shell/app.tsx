import { DirectionProvider, MantineProvider } from '@mantine/core';
import { MutationCache, QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { watchConnection } from '../shared/api/connection.js';
import { forgetRefused } from '../shared/api/forget-refused.js';
import { problemOf } from '../shared/api/problem.js';
import { directionOf } from '../shared/app/direction.js';
import { SignedIn } from './session.js';
import { colours, theme } from './theme.js';

/** What somebody wrote may change whatever they see: their own page need not wait for word of it. */
const mutationCache = new MutationCache({
  onSuccess: () => queries.invalidateQueries(),
  // Who is told to read what is new has to be shown it: of partners, drafts and those on duty no word comes.
  onError: (error) => (problemOf(error)?.status === 412 ? queries.invalidateQueries() : undefined),
});

/** A refusal stays one when it is asked again; what was not reached may be there in a moment. */
const queries: QueryClient = new QueryClient({
  mutationCache,
  defaultOptions: {
    queries: { staleTime: 5_000, retry: (failures, error) => failures < 2 && (problemOf(error)?.status ?? 503) >= 500 },
    mutations: { retry: false, networkMode: 'always' },
  },
});
forgetRefused(queries);
watchConnection();

/** The gateway's policy lets in only the style elements that carry the nonce of this page. */
const nonce = document.querySelector<HTMLElement>('meta[property="csp-nonce"]')?.nonce ?? '';
// What keeps the page from scrolling behind a dialog asks for it under this name.
Object.assign(globalThis, { __webpack_nonce__: nonce });

export function App() {
  const { i18n } = useTranslation();
  const direction = directionOf(i18n.language);
  return (
    <DirectionProvider key={direction} initialDirection={direction} detectDirection={false}>
      <MantineProvider theme={theme} cssVariablesResolver={colours} defaultColorScheme="auto" getStyleNonce={() => nonce}>
        <QueryClientProvider client={queries}>
          <SignedIn />
        </QueryClientProvider>
      </MantineProvider>
    </DirectionProvider>
  );
}
