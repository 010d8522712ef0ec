import words from 'virtual:albanian';

const LOCALE = 'sq';

/** What is made for Albanian is made by `make`; everything else as before, also where somebody leaves out `new`. */
const completed = <C extends new (...args: never[]) => object>(
  constructor: C,
  make: (...args: ConstructorParameters<C>) => InstanceType<C>,
): C =>
  new Proxy(constructor, {
    construct: (target, args: ConstructorParameters<C>, made) =>
      (args as readonly unknown[])[0] === LOCALE ? make(...args) : (Reflect.construct(target, args, made) as object),
  });

/** A formatter of the browser that says it in another way. */
const saying = <F extends object>(formatter: F, name: 'format' | 'formatRange' | 'of', say: (...args: never[]) => string | undefined): F =>
  Object.defineProperty(formatter, name, { value: say });

const counted = ([one, several]: readonly string[] = [], count: number, digits: string): string =>
  (count === 1 ? one : several)?.replace('#', digits) ?? digits;

/** Teaches a browser the Albanian that it lacks: names of countries and languages, days, numbers. */
export function teachAlbanian(): void {
  const { DateTimeFormat, DisplayNames, NumberFormat, RelativeTimeFormat } = Intl;
  Object.assign(Intl, {
    DateTimeFormat: completed(DateTimeFormat, (_, options) => {
      const english = new DateTimeFormat('en-GB', options);
      const said = (parts: readonly { readonly value: string }[]): string =>
        parts.map(({ value }) => words.dateWords[value] ?? value).join('');
      const ranging = saying(english, 'formatRange', (from: Date, to: Date) => said(english.formatRangeToParts(from, to)));
      return saying(ranging, 'format', (at?: Date | number) => said(english.formatToParts(at)));
    }),
    DisplayNames: completed(DisplayNames, (_, options) => {
      const english = new DisplayNames('en', options);
      const names = options.type === 'region' || options.type === 'language' ? words[options.type].split('|') : [];
      return saying(new DisplayNames('en', options), 'of', (code: string) => {
        const name = names[parseInt(code, 36) - parseInt('aa', 36)];
        return name === undefined || name === '' ? english.of(code) : name;
      });
    }),
    // French writes numbers as Albanian does.
    NumberFormat: completed(NumberFormat, (_, options) => {
      if (options?.style !== 'unit') return new NumberFormat('fr', options);
      const numbers = new NumberFormat('fr');
      return saying(new NumberFormat('fr'), 'format', (count: number) =>
        counted(words.spans[options.unit ?? ''], count, numbers.format(count)),
      );
    }),
    RelativeTimeFormat: completed(RelativeTimeFormat, (_, options) =>
      saying(new RelativeTimeFormat('en', options), 'format', (count: number, unit: string) =>
        counted(words.ahead[unit], count, String(count)),
      ),
    ),
  });
}
