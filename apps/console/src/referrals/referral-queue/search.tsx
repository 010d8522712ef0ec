import { Button, Group, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { Loaded } from '../../shared/ui/loading.js';
import { WorkList } from '../../shared/ui/work-list.js';

export type ListedReferral = components['schemas']['ListedReferralView'];

/** Searches on submit rather than while the user types, because each search is logged. An empty field clears the search. */
export function SearchForm({ initial = '', onSearch }: { readonly initial?: string; readonly onSearch: (text: string) => void }) {
  const { t } = useTranslation('referral-queue');
  const [input, setInput] = useState(initial);
  const type = (text: string): void => {
    setInput(text);
    if (text === '') onSearch('');
  };
  return (
    <CheckedForm role="search" onSubmit={() => onSearch(input.trim())}>
      <Group align="flex-end" gap="xs">
        <TextInput
          type="search"
          label={t('search')}
          autoComplete="off"
          value={input}
          onChange={({ currentTarget }) => type(currentTarget.value)}
        />
        <Button type="submit" variant="default">
          {t('search.go')}
        </Button>
      </Group>
    </CheckedForm>
  );
}

export function ReferralSearchResults({
  text,
  children,
}: {
  readonly text: string;
  readonly children: (item: ListedReferral) => ReactNode;
}) {
  const { t } = useTranslation('referral-queue');
  const found = api.useQuery('post', '/api/referrals/search', { body: { text } }, { gcTime: 0, staleTime: Infinity });
  return (
    <Loaded query={found}>
      {({ items }) => (
        <div>
          <Text role="status" mb="xs">
            {t('found', { count: items.length })}
          </Text>
          <WorkList>{items.map(children)}</WorkList>
        </div>
      )}
    </Loaded>
  );
}
