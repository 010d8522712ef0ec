import { Alert, Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { QueryErrors } from '../../shared/ui/loading.js';
import { useMatches } from './identity-match.js';

/** Warns on a case with linked cases that a match is undecided, and links to the comparison. */
export default function MatchNotice({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('matches');
  const found = useMatches(caseRef);
  if (found.data === undefined) return <QueryErrors queries={[found]} />;
  const { items } = found.data;
  if (items.length === 0) return null;
  const link = (
    <Anchor component={Link} href={`/returns/${caseRef}/matches`} w="fit-content" underline="always">
      {t('compare')}
    </Anchor>
  );
  const undecided = items.filter(({ decided }) => decided === null);
  if (undecided.length === 0) return link;
  return (
    <Alert color="blue" role="note" title={t('notice')}>
      <Text mb="xs">{t(undecided.some(({ strength }) => strength === 'strong') ? 'strong.effect' : 'weak.effect')}</Text>
      {link}
    </Alert>
  );
}
