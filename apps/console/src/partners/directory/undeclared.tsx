import { Anchor, List } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

/** Lists the partners that have made no conflict-of-interest declaration for a year. They receive no requests until they do. */
export default function Undeclared() {
  const { t } = useTranslation('directory');
  const format = useFormat();
  const { data } = api.useQuery('get', '/api/partners', { params: { query: { undeclared: true, limit: 200 } } });
  if (data === undefined || data.items.length === 0) return null;
  return (
    <TitledSection id="undeclared" title={t('undeclared')}>
      <List>
        {data.items.map(({ partnerId, name, conflictDeclaredOn }) => (
          <List.Item key={partnerId}>
            <Anchor component={Link} href={`/partners/${partnerId}`}>
              {name}
            </Anchor>
            {typeof conflictDeclaredOn === 'string' ? ` · ${t('declared', { when: format.day(conflictDeclaredOn) })}` : ''}
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}
