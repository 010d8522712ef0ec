import { Button, Checkbox, Fieldset, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { PartnerForm } from '../offer/partner-form.js';
import type { Partner } from '../offer/partner-form.js';
import { CheckboxList } from '../offer/checkbox-list.js';
import { useFormat } from '../../shared/ui/format.js';

const CONFLICTS = [
  'linked-to-traffickers',
  'police-border-or-removal-service',
  'paid-per-removal',
  'employer-creditor-landlord',
  'misconduct-inquiry',
] as const;
type Conflict = (typeof CONFLICTS)[number];

function DeclaredOn({ partner: { conflictDeclaredOn, obstacles } }: { readonly partner: Partner }) {
  const { t } = useTranslation('directory');
  const format = useFormat();
  const isOverdue = obstacles.includes('conflict-not-declared');
  return (
    <Text mb="xs" fw={isOverdue ? 700 : 400}>
      {typeof conflictDeclaredOn === 'string' ? t('declared', { when: format.day(conflictDeclaredOn) }) : t('declared.never')}
      {isOverdue && ` · ${t('declared.overdue')}`}
    </Text>
  );
}

/** Shows the operator a partner's declared conflicts. Only an operator can remove one. */
export function ConflictsOnRecord({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('directory');
  return (
    <TitledSection id="conflicts" title={t('conflicts')}>
      <DeclaredOn partner={partner} />
      <PartnerForm partner={partner} label={t('conflicts')} name="conflicts">
        {({ conflicts = [] }, updateDraft) => (
          <CheckboxList
            legend={t('conflicts-on-record')}
            explained={t('conflicts-exclude')}
            all={CONFLICTS}
            nameOf={(code) => t(`conflict.${code}`)}
            chosen={conflicts}
            choose={(chosen) => updateDraft({ conflicts: chosen })}
          />
        )}
      </PartnerForm>
    </TitledSection>
  );
}

/** Lets a partner make its yearly declaration of conflicts of interest. */
export default function Declaration({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('directory');
  const { partnerId, conflicts: known = [] } = partner;
  const [chosen, choose] = useState<readonly Conflict[]>([]);
  const declare = api.useMutation('post', '/api/partners/{id}/conflict-declaration');
  return (
    <TitledSection id="declaration" title={t('conflicts')}>
      <CheckedForm
        aria-labelledby="declaration"
        error={declare.error}
        onSubmit={() =>
          declare.mutate(
            { params: { path: { id: partnerId } }, body: { conflicts: [...known, ...chosen] } },
            { onSuccess: () => choose([]) },
          )
        }
      >
        <Stack maw={560}>
          <DeclaredOn partner={partner} />
          <Fieldset legend={t('declare-what')}>
            <Stack gap="xs">
              <Text size="sm">{t('declare-explained')}</Text>
              {CONFLICTS.map((conflict) => (
                <Checkbox
                  key={conflict}
                  label={t(`conflict.${conflict}`)}
                  checked={known.includes(conflict) || chosen.includes(conflict)}
                  disabled={known.includes(conflict)}
                  onChange={({ currentTarget: { checked } }) =>
                    choose(checked ? [...chosen, conflict] : chosen.filter((other) => other !== conflict))
                  }
                />
              ))}
            </Stack>
          </Fieldset>
          <Button type="submit" variant="default" w="fit-content" loading={declare.isPending}>
            {t(known.length + chosen.length === 0 ? 'declare-none' : 'declare')}
          </Button>
          {declare.isSuccess && <Text role="status">{t('declare-done')}</Text>}
        </Stack>
      </CheckedForm>
    </TitledSection>
  );
}
