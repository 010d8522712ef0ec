import { Fragment, useState } from 'react';
import type { PlannedReturn } from '../case/planned-return.js';
import type { Assessment } from './assessment-view.js';
import { DraftStatus } from './draft-status.js';
import { usePartTitle } from './labels.js';
import { headingId, PartEditor } from './part-editor.js';
import { RiskQuestions } from './risk-questions.js';
import { Signature, SIGNATURE } from './signature.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly assessment: Assessment;
  readonly onSigned: () => void;
}

/** The draft as one page: the account, the risks with their findings, protection, relocation, the children and the conclusion. */
export function Editor({ planned, assessment, onSigned }: Props) {
  const { caseRef } = planned;
  const { form, questions } = assessment;
  const titleOf = usePartTitle(planned);
  const [marksMissing, setMarksMissing] = useState(false);
  return (
    <div className="assessment-editor">
      <DraftStatus caseRef={caseRef} assessment={assessment} />
      <div className="case-cards stacked">
        {form.map((part, index) => (
          <Fragment key={part.partId}>
            <PartEditor
              {...{ caseRef, assessment, part, marksMissing }}
              title={titleOf(part)}
              nextHeading={headingId(form[index + 1]?.partId ?? SIGNATURE)}
            />
            {part.kind === 'account' && <RiskQuestions planned={planned} questions={questions} />}
          </Fragment>
        ))}
        <Signature {...{ planned, assessment, onSigned }} onAttempt={() => setMarksMissing(true)} />
      </div>
    </div>
  );
}
