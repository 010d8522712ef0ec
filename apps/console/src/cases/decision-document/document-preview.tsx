import { Anchor, Button, Modal } from '@mantine/core';
import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, client } from '../../shared/api/client.js';
import type { paths } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { Loading } from '../../shared/ui/loading.js';
import { Caution } from '../../shared/ui/notes.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { documentKind } from './decisions.js';
import { DocumentView } from './document-view.js';

const PATH = '/api/returns/{caseRef}/decision-document/preview';

interface Props {
  readonly planned: PlannedReturn;
  /** The decision as typed so far. */
  readonly body: paths[typeof PATH]['post']['requestBody']['content']['application/json'];
}

/** Warns that the document will lack the authority's letterhead or remedies text. That never prevents a decision. */
function MissingTexts({ planned, body }: Props) {
  const { t } = useTranslation('decision-document');
  const maySetTexts = useMe().may('decision-texts.set');
  const { data: texts } = api.useQuery('get', '/api/decision-texts');
  const approval = planned.facts['returnBasis'] === 'forced' ? 'forced' : 'voluntary';
  const kind = documentKind({ outcome: body.outcome, procedure: planned.procedure });
  const hasRemedies = kind === 'support-record' || texts?.[kind === 'refuse' ? 'refusal' : approval] != null;
  if (texts === undefined || (texts.letterhead !== null && hasRemedies)) return null;
  return (
    <Caution>
      {t(kind === 'support-record' ? 'letterhead-missing' : 'texts-missing')}{' '}
      {maySetTexts && (
        <Anchor component={Link} href="/letterhead" inherit>
          {t('texts-set')}
        </Anchor>
      )}
    </Caution>
  );
}

/** Shows a signatory the whole document that their signature would produce. */
export function DocumentPreview({ planned, body }: Props) {
  const { t } = useTranslation('decision-document');
  const [isOpen, setOpen] = useState(false);
  const { caseRef, procedure } = planned;
  const isRecord = documentKind({ outcome: body.outcome, procedure }) === 'support-record';
  return (
    <>
      <MissingTexts planned={planned} body={body} />
      <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
        {t(isRecord ? 'preview-record' : 'preview')}
      </Button>
      {isOpen && (
        <Modal
          opened
          size={900}
          xOffset={8}
          title={t('preview-title')}
          onClose={() => setOpen(false)}
          closeButtonProps={{ 'aria-label': t('preview-close') }}
          transitionProps={{ duration: 0 }}
        >
          <Suspense fallback={<Loading />}>
            <DocumentView
              caseRef={caseRef}
              name="preview"
              fetchDocument={(query) => client.POST(PATH, { params: { path: { caseRef }, query }, body, parseAs: 'blob' })}
            />
          </Suspense>
        </Modal>
      )}
    </>
  );
}
