/**
 * The first part of `npm run bench:identity`: false holds and missed duplicates among generated people. It needs a build, but no servers.
 * Candidates are found by the blind index's compounds, as in the database, and scored by intake's own function.
 *
 * IDENTITY_CASES (3000), IDENTITY_SAMPLE (`measuring`; the weights were adjusted on `tuning`)
 */
import { asAdult, child, duplicateOf, person, randomFrom, TRADITIONS, twinOf } from './generated-people.mjs';

const dist = (path) => import(new URL(`../../dist/apps/intake/src/${path}`, import.meta.url).href);
const { compareIdentities } = await dist('person/identity/match.js');
const { searchCompounds } = await dist('vault/identity-vault/search-words.js');

const SEEDS = { tuning: [1, 2, 3], measuring: [101, 102, 103] };
const TWIN_SHARE = 0.01;
/** The share of children on returns and on referrals. */
const CHILDREN = { returns: 0.1, referrals: 0.25 };
const RETURNS_PER_REFERRAL = 10;
const cases = Number(process.env.IDENTITY_CASES ?? 3_000);
const sample = process.env.IDENTITY_SAMPLE ?? 'measuring';
if (!Object.hasOwn(SEEDS, sample)) throw new Error('IDENTITY_SAMPLE is "tuning" or "measuring".');

class Register {
  bearers = new Map();

  add(entry) {
    for (const compound of entry.compounds) {
      if (!this.bearers.has(compound.text)) this.bearers.set(compound.text, []);
      this.bearers.get(compound.text).push({ entry, ...compound });
    }
  }

  /** Finds candidates as find_match_candidates() does, and scores them. */
  compare({ identity, mayBeChild, compounds }) {
    const meets = (mine) => (theirs) => mine.tentative || theirs.tentative || (mine.identifying && theirs.identifying);
    const found = new Set(compounds.flatMap((mine) => (this.bearers.get(mine.text) ?? []).filter(meets(mine)).map(({ entry }) => entry)));
    return [...found].map((other) => ({
      other,
      strength: compareIdentities(identity, other.identity, { mayBeChild: mayBeChild || other.mayBeChild }).strength,
    }));
  }
}

const entryOf = (identity, mayBeChild) => ({ identity, mayBeChild, compounds: searchCompounds(identity, { mayBeChild }) });

function drawn(random, tradition, shareOfChildren) {
  const isChild = random.chance(shareOfChildren);
  return entryOf((isChild ? child : person)(random, tradition), isChild);
}

const yearOf = ({ identity }) => identity.birthDate.slice(0, 4);
const names = Object.keys(TRADITIONS);
const counts = Object.fromEntries([...names, 'All'].map((name) => [name, {}]));
const count = (tradition, figures) => {
  for (const [figure, value] of Object.entries(figures))
    for (const row of [tradition, 'All']) counts[row][figure] = (counts[row][figure] ?? 0) + Number(value);
};

for (const seed of SEEDS[sample]) {
  const [random, returns, referrals, people] = [randomFrom(seed), new Register(), new Register(), []];
  for (let index = 0; index < cases / RETURNS_PER_REFERRAL; index += 1)
    referrals.add(drawn(random, names[index % names.length], CHILDREN.referrals));
  for (let index = 0; index < cases; index += 1) {
    const tradition = names[index % names.length];
    const twin = random.chance(TWIN_SHARE) ? people[index - names.length]?.entry : undefined;
    const entry =
      twin === undefined ? drawn(random, tradition, CHILDREN.returns) : entryOf(twinOf(random, tradition, twin.identity), twin.mayBeChild);
    const [onReturns, referred] = [returns.compare(entry), referrals.compare(entry)];
    const holding = [
      ...onReturns.filter(({ strength }) => strength === 'strong'),
      ...referred.filter(({ strength }) => strength !== 'none'),
    ];
    const held = holding.length > 0;
    count(tradition, {
      people: 1,
      held,
      acrossYears: held && holding.every(({ other }) => yearOf(other) !== yearOf(entry)),
      noticed: !held && onReturns.some(({ strength }) => strength === 'weak'),
      scored: onReturns.length + referred.length,
    });
    returns.add(entry);
    people.push({ tradition, entry });
  }
  for (const { tradition, entry } of people) {
    const strengthOf = (again) => returns.compare(again).find(({ other }) => other === entry)?.strength ?? 'none';
    const strength = strengthOf(entryOf(duplicateOf(random, tradition, entry.identity), entry.mayBeChild));
    count(tradition, { missed: strength === 'none', strong: strength === 'strong' });
    if (entry.mayBeChild)
      count(tradition, { children: 1, found: strengthOf(entryOf(asAdult(random, tradition, entry.identity), false)) !== 'none' });
  }
}

console.log(
  `Generated people, none of them real: ${String(SEEDS[sample].length)} registers of ${String(cases)} open cases and ${String(cases / RETURNS_PER_REFERRAL)} referrals (${sample} sample)`,
);
const percent = (part, whole) => `${((100 * part) / whole).toFixed(2)} %`;
console.table(
  Object.fromEntries(
    Object.entries(counts).map(([name, row]) => [
      name,
      {
        'false holds': percent(row.held, row.people),
        'across birth years': percent(row.acrossYears, row.people),
        'false notices': percent(row.noticed, row.people),
        'duplicates missed': percent(row.missed, row.people),
        'found as strong': percent(row.strong, row.people),
        'age disputes found': percent(row.found, row.children),
        'candidates each': (row.scored / row.people).toFixed(1),
      },
    ]),
  ),
);
console.log('Targets: false holds at most 0.5 % overall and 2 % in any tradition, of which at most 1 point across birth years;');
console.log('at most 8 % of duplicates missed.');
