import { isCountryCode, isTimeZone } from '@safeguard/contracts';
import { checkedYaml } from './checked-yaml.js';
import type { Fault, Path } from './checked-yaml.js';
import { shortestDays } from './duration.js';
import type { Duration } from './duration.js';
import { REFERRAL } from './mechanism.js';
import type { Mechanism, Remedy, Step } from './mechanism.js';

/** Council of Europe Convention on Action against Trafficking in Human Beings (CETS 197), article 13. */
const LEAST_REFLECTION_DAYS = 30;
/** The queue uses these ids for tasks that are not steps. */
const RESERVED_IDS = [REFERRAL, 'guardian', 'notification', 'review', 'date-confirmation'];

const faultIf = (isFaulty: boolean, path: Path, cause: string): Fault[] => (isFaulty ? [{ path, cause }] : []);

const unknownName = (name: string | undefined, known: readonly string[], path: Path): Fault[] =>
  faultIf(name !== undefined && !known.includes(name), path, `names "${name ?? ''}", which does not exist; use ${known.join(', ')}`);

function isInCycle(step: Step, steps: readonly Step[]): boolean {
  let { after } = step;
  for (let left = steps.length; left > 0 && after !== step.id; left -= 1) after = steps.find(({ id }) => id === after)?.after ?? REFERRAL;
  return after === step.id && after !== REFERRAL;
}

function stepFaults({ steps, bodies }: Mechanism): Fault[] {
  const ids = steps.map(({ id }) => id);
  return steps.flatMap((step, index) => {
    const at = (...rest: Path): Path => ['steps', index, ...rest];
    return [
      ...faultIf(ids.indexOf(step.id) < index, at('id'), 'is used by an earlier step'),
      ...faultIf(RESERVED_IDS.includes(step.id), at('id'), `must not be one of ${RESERVED_IDS.join(', ')}`),
      ...(['by', 'consults'] as const).flatMap((field) =>
        (step[field] ?? []).flatMap((body, position) => unknownName(body, Object.keys(bodies), at(field, position))),
      ),
      ...unknownName(step.after, [REFERRAL, ...ids], at('after')),
      ...faultIf(isInCycle(step, steps), at('after'), 'forms a cycle, so the step could never start'),
      ...faultIf(step.onSilence !== undefined && step.within === undefined, at('onSilence'), 'needs a deadline in "within"'),
    ];
  });
}

function reflectionFaults({ reflection: { from, minimum, until }, steps }: Mechanism): Fault[] {
  const ids = steps.map(({ id }) => id);
  const durations: [Path, Duration][] =
    typeof minimum === 'string' ? [[[], minimum]] : Object.entries(minimum).map(([variant, duration]) => [[variant], duration]);
  return [
    ...unknownName(from, [REFERRAL, ...ids], ['reflection', 'from']),
    ...unknownName(until, ids, ['reflection', 'until']),
    ...durations.flatMap(([variant, duration]) =>
      faultIf(
        shortestDays(duration) < LEAST_REFLECTION_DAYS,
        ['reflection', 'minimum', ...variant],
        'can be shorter than the 30 days that article 13 of CETS 197 requires; use 30d or more',
      ),
    ),
  ];
}

/** Steps are named by their id and remedies by their route: `steps.final.within`, `remedies.labour`. */
function hasValueAt(value: unknown, [name, ...rest]: readonly string[]): boolean {
  if (name === undefined) return value !== undefined;
  if (Array.isArray(value)) return hasValueAt(value.find((item: Partial<Step & Remedy>) => (item.id ?? item.route) === name), rest); // prettier-ignore
  return typeof value === 'object' && value !== null && hasValueAt(new Map(Object.entries(value)).get(name), rest);
}

function faultsOf(mechanism: Mechanism): Fault[] {
  const { state, timeZone, keeper, bodies, review, unverified = [] } = mechanism;
  return [
    ...faultIf(!isCountryCode(state), ['state'], 'must be an ISO 3166-1 alpha-2 code, such as GB'),
    ...faultIf(!isTimeZone(timeZone), ['timeZone'], 'must be an IANA time zone, such as Europe/London'),
    ...unknownName(keeper, Object.keys(bodies), ['keeper']),
    ...unknownName(review?.by, Object.keys(bodies), ['review', 'by']),
    ...Object.entries(bodies).flatMap(([id, { members = 0, quorum = 0 }]) =>
      faultIf(quorum > members, ['bodies', id, 'quorum'], 'needs at least as many "members"'),
    ),
    ...stepFaults(mechanism),
    ...reflectionFaults(mechanism),
    ...unverified.flatMap((path, index) =>
      faultIf(!hasValueAt(mechanism, path.split('.')), ['unverified', index], `names "${path}", which is not in this file`),
    ),
  ];
}

/** Throws `FaultyFile` with the file, line and cause of each fault. */
export function readMechanism(file: string, text: string): Mechanism {
  const { content, refuse } = checkedYaml<Mechanism>(file, text, 'mechanism.schema.json');
  refuse(faultsOf(content));
  return content;
}
