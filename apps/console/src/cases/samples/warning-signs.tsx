import { Anchor, List, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

const MAX_LISTED_CASES = 5;

/** Lists records that suggest box-ticking. They are a reason to check, not proof. */
export function WarningSigns() {
  const { t } = useTranslation('samples');
  const format = useFormat();
  const signs = api.useQuery('get', '/api/document-samples/signs', { params: { query: {} } });
  return (
    <TitledSection id="signs" title={t('signs')}>
      <Text mb="xs">{t('signs.explained')}</Text>
      <Loaded query={signs}>
        {({ items }) =>
          items.length === 0 ? (
            <Text c="dimmed">{t('signs.none')}</Text>
          ) : (
            <List spacing="xs">
              {items.map(({ sign, subject, cases, caseRefs }) => (
                <List.Item key={sign + subject}>
                  {t(`sign.${sign as 'same-file'}`, { count: format.number(cases) })}:{' '}
                  {caseRefs.slice(0, MAX_LISTED_CASES).map((caseRef) => (
                    <Anchor key={caseRef} component={Link} href={`/returns/${caseRef}`} me="xs">
                      {caseNumberOf(caseRef)}
                    </Anchor>
                  ))}
                </List.Item>
              ))}
            </List>
          )
        }
      </Loaded>
    </TitledSection>
  );
}
