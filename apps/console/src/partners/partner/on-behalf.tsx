import { Fieldset, NativeSelect, SimpleGrid, TextInput } from '@mantine/core';
import { createContext, useCallback, useContext, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useIsLiaison } from './liaison.js';

type Told = components['schemas']['ToldDto'];

const CHANNELS = ['phone', 'paper', 'in-person'] as const;
const Said = createContext<Told | undefined>(undefined);
const Complete = createContext((): boolean => true);

/** Whether a liaison has said all that an answer needs; what is missing is pointed out. A letter is refused only when it arrives. */
export const useIsComplete = (): (() => boolean) => useContext(Complete);

/** What a liaison writes down with every answer; nothing for partners who answer for themselves. */
export function useTold(): { readonly told?: Told } {
  const told = useContext(Said);
  return told === undefined ? {} : { told };
}

/** The same where the answer also says for which partner it is. */
export function useOnBehalf(partnerId: string): { readonly onBehalf?: components['schemas']['OnBehalfDto'] } {
  const told = useContext(Said);
  return told === undefined ? {} : { onBehalf: { ...told, partnerId } };
}

/** For whom a liaison speaks here; nothing for partners, who know who they are. */
function useSpokenFor(partnerId?: string) {
  const enabled = useIsLiaison() && partnerId !== undefined;
  return api.useQuery('get', '/api/partners/{id}', { params: { path: { id: partnerId ?? '' } } }, { enabled }).data;
}

/** Partners without an account answer through a liaison (docs/concepts/support.md), who says who of them said it, and how. */
export function OnBehalf({ partnerId, children }: { readonly partnerId?: string; readonly children: ReactNode }) {
  const { t } = useTranslation('partner');
  const isLiaison = useIsLiaison();
  const partner = useSpokenFor(partnerId);
  const [saidBy, setSaidBy] = useState('');
  const [channel, setChannel] = useState<Told['channel']>('phone');
  const [number, setNumber] = useState('');
  const form = useRef<HTMLFormElement>(null);
  const isComplete = useCallback(() => form.current?.reportValidity() ?? true, []);
  if (!isLiaison) return children;
  const numberCalled = channel === 'phone' && number !== '' ? { numberCalled: number } : {};
  return (
    <Said value={{ saidBy, channel, ...numberCalled }}>
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Fieldset legend={[t('behalf'), ...(partner === undefined ? [] : [partner.name])].join(': ')}>
          <SimpleGrid cols={{ base: 1, sm: 3 }}>
            <TextInput
              label={t('behalf.who')}
              required
              maxLength={120}
              value={saidBy}
              onChange={({ currentTarget }) => setSaidBy(currentTarget.value)}
            />
            <NativeSelect
              label={t('behalf.how')}
              value={channel}
              data={CHANNELS.map((value) => ({ value, label: t(`behalf.${value}`) }))}
              onChange={({ currentTarget }) => setChannel(currentTarget.value as Told['channel'])}
            />
            {channel === 'phone' && (
              <TextInput
                label={t('behalf.number')}
                type="tel"
                pattern="\+?[0-9 \(\)\/\-]{4,30}"
                description={partner?.contactPhone}
                value={number}
                onChange={({ currentTarget }) => setNumber(currentTarget.value)}
              />
            )}
          </SimpleGrid>
        </Fieldset>
      </form>
      <Complete value={isComplete}>{children}</Complete>
    </Said>
  );
}
