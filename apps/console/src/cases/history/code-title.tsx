import { useRules } from '../../shared/rules/rules.js';
import { useTitles } from '../../shared/ui/titles.js';

/** What an answer of a decision is about: a safeguard or a risk factor; `RF-02?` is one that is not known. */
export function CodeTitle({ code }: { readonly code: string }) {
  const titleOf = useTitles();
  const { factorOf } = useRules();
  return titleOf(code, factorOf(code.replace('?', '')));
}
