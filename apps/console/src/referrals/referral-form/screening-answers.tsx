import { SummaryRow } from '../../cases/case/fact-summary.js';
import { comma } from '../../shared/ui/format.js';
import { valueAt } from '../../shared/form/fields.js';
import type { Section } from './form-fields.js';

/** Rows of a summary: the indicators that are present, by dimension. */
export function ScreeningAnswers({ screening, data }: { readonly screening: readonly Section[]; readonly data: object }) {
  return screening.map(({ title, fields }) => {
    const present = fields.filter(({ name }) => valueAt(data, name) === 'yes');
    return (
      present.length > 0 && (
        <SummaryRow key={title} name={title}>
          {present.map(({ label }) => label).join(comma())}
        </SummaryRow>
      )
    );
  });
}
