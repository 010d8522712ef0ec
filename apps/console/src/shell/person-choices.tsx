import { Alert, Button, NativeSelect, Stack, Text, useMantineColorScheme } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../shared/api/client.js';
import { problemOf } from '../shared/api/problem.js';
import { countUnsent, useKeeping } from '../shared/ui/encrypted-storage.js';
import { isAnythingTyped } from '../shared/ui/form-state.js';
import { useOrganisations } from '../shared/ui/organisations.js';
import { ProblemNotice } from '../shared/ui/problem-notice.js';
import { LanguageChoice } from './language-choice.js';
import { useMe } from '../shared/app/person.js';
import { keepSettings } from './settings.js';
import { everywhere, leaveAllTabs } from './signed-out.js';

const HelpButton = lazy(async () => ({ default: (await import('../shared/shortcuts/help.js')).HelpButton }));

const SCHEMES = ['auto', 'light', 'dark'] as const;

/** What goes with a session, as far as whoever signs out has been told. */
interface Lost {
  readonly letters: number;
  readonly isTyped: boolean;
}

type Exit = '/auth/sign-out' | '/auth/sign-out-everywhere';

/** What somebody sets for themselves, and the ways out. */
export function PersonChoices({ help }: { readonly help: () => void }) {
  const { t } = useTranslation();
  const me = useMe();
  const called = useOrganisations();
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  const keeping = useKeeping();
  const [lost, setLost] = useState<Lost>({ letters: 0, isTyped: false });
  const isWarned = lost.letters > 0 || lost.isTyped;
  const [failure, setFailure] = useState<unknown>();
  /** With the session goes all that is kept on the device, also what others wrote there: not without a word where it was never sent. */
  const signOut = async (from: Exit): Promise<void> => {
    const now: Lost = { letters: await countUnsent(), isTyped: isAnythingTyped() };
    if (now.letters > lost.letters || (now.isTyped && !lost.isTyped)) {
      setLost(now);
      return;
    }
    await keeping.forget(...(await keeping.all()).keys());
    const isEverywhere = from === '/auth/sign-out-everywhere';
    if (isEverywhere) everywhere.isOwed = true;
    const { data, error } = await keepSettings(() => client.POST(from));
    // A session that has ended already is what was wanted, but it ends no others.
    if (error !== undefined && (isEverywhere || problemOf(error)?.status !== 401)) throw error as unknown;
    leaveAllTabs(data?.endSession ?? '/');
  };
  const leave = (from: Exit) => (): void => {
    signOut(from).catch(setFailure);
  };
  return (
    <Stack>
      <Text size="sm">{called(me.organisation)}</Text>
      <LanguageChoice />
      <NativeSelect
        label={t('colours')}
        value={colorScheme}
        data={SCHEMES.map((value) => ({ value, label: t(`colours.${value}`) }))}
        onChange={(event) => setColorScheme(event.currentTarget.value as (typeof SCHEMES)[number])}
      />
      <Suspense>
        <HelpButton open={help} />
      </Suspense>
      {isWarned && (
        <Alert color="red" role="alert">
          {lost.letters > 0 && <Text size="sm">{t('session.unsent', { count: lost.letters })}</Text>}
          {lost.isTyped && <Text size="sm">{t('session.typed')}</Text>}
        </Alert>
      )}
      {failure !== undefined && <ProblemNotice error={failure} />}
      <Button variant="default" onClick={leave('/auth/sign-out')}>
        {t(isWarned ? 'session.sign-out-anyway' : 'session.sign-out')}
      </Button>
      <div>
        <Button variant="subtle" fullWidth aria-describedby="everywhere" onClick={leave('/auth/sign-out-everywhere')}>
          {t('session.sign-out-everywhere')}
        </Button>
        <Text size="xs" c="dimmed" id="everywhere">
          {t('session.everywhere-explained')}
        </Text>
      </div>
    </Stack>
  );
}
